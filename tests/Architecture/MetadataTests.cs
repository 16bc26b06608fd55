using System.Text.RegularExpressions;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>Lists the field managers and the internal annotations, so that none is added in passing (decision 0094).</summary>
public sealed partial class MetadataTests
{
    private static readonly string[] FieldManagers =
    [
        "gitopskafka",
        "gitopskafka-acceptance",
        "gitopskafka-blocks",
        "gitopskafka-cli",
        "gitopskafka-hand-applied",
        "gitopskafka-install",
        "gitopskafka-rejections",
        "gitopskafka-setup",
        "gitopskafka-status",
        "gitopskafka-worker",
    ];

    private static readonly string[] InternalAnnotations =
    [
        // They describe the manifest of a resource, and a status cannot change in the same write.
        .. Keys("applied-spec commit desired-hash sequence taken-from"),
        // Only the webhook knows the user, and it can change only the object in the request.
        .. Keys("approved-by"),
        // It must survive a restore of a cluster without its status, because it says which ports the nodes use.
        .. Keys("security"),
        // They change in the same write as the credential, the CA or the owner of a Secret.
        .. Keys("ca-rotated-for ca-trusted-since"),
        .. Keys("password-revision previous-user-name retained-for rotated-at"),
        // The pod reads them.
        .. Keys("advertised rack"),
        // They say what one pod runs with, and end with that pod.
        .. Keys("config-hash internal-principals version"),
        // They stay with a volume, which can outlast its cluster and the records of its operations.
        .. Keys("cluster-id retained-config"),
        // They change in the same write as a generated object, and keep what the spec no longer has or never had.
        .. Keys("admission-mutations detached-pods migration pool-spec removed-volumes"),
    ];

    private static readonly string[] OtherKeys =
    [
        // The annotations that users set.
        .. Keys("approve cancel cascade clients-ca-secret cluster-ca-secret delete-at hold paused rebalance"),
        .. Keys("reconcile-requested-at replace restart-for rotate rotate-ca suspend unused"),
        // The annotations that a rule rejects.
        .. Keys("accept-gaps accept-schema-id-loss acknowledge-data-loss allow-credential-change delete finalize"),
        // The annotations that a migration moves to the status.
        .. Keys("quotas scaling"),
        // The labels and the finalizer.
        .. Keys("cluster mounted-by operator pool resource-uid retained-volumes role route-kind sla-history source"),
        .. Keys("teardown"),
    ];

    [GeneratedRegex(@"^([a-z]+\.)?gitopskafka\.io/[a-z-]+$", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex KeyPattern { get; }

    [Fact]
    public void Product_has_only_the_listed_field_managers()
    {
        var found = Scan(type =>
            type.Fields.Where(field => field.Name.EndsWith("Manager", StringComparison.Ordinal))
                .Select(field => field.Constant)
                // The manager is the first of three arguments.
                .Concat(
                    InstructionsOf(type).Where(CreatesOptions).Select(call => call.Previous.Previous.Previous.Operand)
                )
        );

        // The demo plays users with these names.
        Assert.Equal(FieldManagers, found.Except(["demo", "kubectl", "kubectl-edit"]));
    }

    [Fact]
    public void Product_has_only_the_listed_internal_annotations()
    {
        var found = Scan(type =>
            type.Fields.Select(field => field.Constant).Concat(InstructionsOf(type).Select(step => step.Operand))
        );

        Assert.Equal(
            InternalAnnotations.Order(StringComparer.Ordinal),
            found.Where(text => KeyPattern.IsMatch(text)).Except(OtherKeys)
        );
    }

    private static IEnumerable<string> Keys(string names) => names.Split(' ').Select(name => $"gitopskafka.io/{name}");

    private static bool CreatesOptions(Instruction instruction) =>
        instruction.Operand is MethodReference { Name: ".ctor", Parameters.Count: 3 } constructor
        && constructor.DeclaringType.FullName == typeof(ApplyOptions).FullName;

    private static IEnumerable<Instruction> InstructionsOf(TypeDefinition type) =>
        type.Methods.Where(method => method.HasBody).SelectMany(method => method.Body.Instructions);

    /// <returns>The distinct strings among the selected values of all types of the product, sorted.</returns>
    private static SortedSet<string> Scan(Func<TypeDefinition, IEnumerable<object>> select)
    {
        var found = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var path in Directory.GetFiles(AppContext.BaseDirectory, "*.dll"))
        {
            var name = Path.GetFileName(path);
            if (
                !name.StartsWith("GitOpsKafka", StringComparison.OrdinalIgnoreCase)
                || name.Contains(".Test", StringComparison.Ordinal)
            )
                continue;
            using var module = ModuleDefinition.ReadModule(path);
            found.UnionWith(module.GetTypes().SelectMany(select).OfType<string>());
        }

        return found;
    }
}
