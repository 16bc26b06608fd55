using System.Text.RegularExpressions;
using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>
/// Enforces that only a module names a kind. A module is a folder in <c>platform/Kinds</c> and the folder of the same
/// name in <c>controllers</c>. The test reads the source, because an assembly does not show the use of a constant.
/// </summary>
public sealed partial class ModuleTests
{
    private const string AnyModule = "*";

    private static readonly string[] Projects =
    [
        "platform",
        "adapters",
        "controllers",
        "reconciler",
        "worker",
        "webhook",
        "queries",
        "ui",
        "backup",
        "cli",
        "simulation",
    ];

    /// <summary>The paths outside the modules that may use a module, and the modules that they use.</summary>
    private static readonly (string Path, string[] Modules)[] Exceptions =
    [
        // The registration of the kinds, their controllers and their observers.
        ("platform/Kinds/BuiltInKinds.cs", [AnyModule]),
        ("controllers/ControllerModules.cs", [AnyModule]),
        ("controllers/ObserverServices.cs", [AnyModule]),
        // The clients of the servers that one kind runs. They find a server's address and credentials in its resource.
        ("adapters/Kafka/KafkaEndpointResolver.cs", ["Clusters", "ExternalClusters"]),
        ("adapters/Kafka/OperatorCredentials.cs", ["Clusters"]),
        ("adapters/Kafka/KafkaAdmins.cs", ["ExternalClusters", "ExternalServices"]),
        ("adapters/Http/", ["ExternalClusters", "ExternalServices"]),
        ("adapters/Kafka/External/", ["ExternalClusters"]),
        ("adapters/Backups/", ["Backups"]),
        ("adapters/Connect/", ["Connect", "Connectors", "ExternalServices"]),
        ("adapters/Registries/", ["ExternalClusters", "ExternalServices", "Karapace", "Registries", "Schemas"]),
        ("platform/Ports/ISchemaRegistry.cs", ["Schemas"]),
        ("controllers/Deletions/GatedRegistry.cs", ["Schemas"]),
        // The ACL fields of a KafkaUser are also the model of the ACLs that Kafka reports.
        ("platform/Observation/AclBinding.cs", ["Users"]),
        ("adapters/Kafka/Protocol/AclFields.cs", ["Users"]),
        // The reconciler is the controller of GitSources.
        ("reconciler/Feedback/", ["Sources"]),
        ("reconciler/Git/", ["Sources"]),
        ("reconciler/Rendering/", ["Sources"]),
        ("reconciler/Sources/", ["Sources"]),
        // The worker creates the GitSource of a Helm release.
        ("worker/Setup/", ["Sources"]),
        // The resources that GitOpsKafka creates for its own event topic.
        ("platform/EventClusters/", ["Clusters", "Topics", "Users"]),
        // The read model of sources, which includes the repository that has no GitSource.
        ("queries/Sources/", ["Sources"]),
        // The command and the flag that are about Kafka clusters.
        ("cli/Rebalance/", ["Clusters"]),
        ("cli/ServerAddressOption.cs", ["Clusters"]),
        // The command that writes manifests of each kind.
        ("cli/Import/", [AnyModule]),
        // The coverage of deleted topics and the preview of restores in a plan.
        ("cli/Backups/", ["Backups"]),
        // The risks that the mode of an external server and the retention of a mirror add to a plan.
        ("cli/Commands/PlanHandler.cs", ["ExternalServices", "Mirrors"]),
        // The commands that create and check the GitSource of an installation.
        ("cli/Install/", ["Sources"]),
        ("cli/Check/", ["Sources"]),
        // The queries behind the console's page for each kind.
        ("queries/Backups/", ["Backups"]),
        ("queries/Clusters/", ["Clusters", "ExternalClusters"]),
        ("queries/Connectors/", ["Connectors"]),
        ("queries/Groups/", ["Clusters", "Topics"]),
        ("queries/KafkaState/", ["Clusters"]),
        ("queries/Schemas/", ["Schemas"]),
        ("queries/Sla/", ["Clusters"]),
        ("queries/Topics/", ["Backups", "Clusters", "Topics", "Users"]),
        ("queries/Users/", ["Clusters", "Users"]),
        // The overview of the console shows clusters with their topics, and sources.
        ("queries/Overview/", ["Clusters", "ExternalClusters", "Sources", "Topics"]),
        // The console has a page for each kind.
        ("ui/", [AnyModule]),
        // The demo and its simulated servers.
        ("cli/Demo/", [AnyModule]),
        ("simulation/", [AnyModule]),
    ];

    private static readonly string[] Modules =
    [
        .. new DirectoryInfo(Path.Combine(Checkout.Root, "platform", "Kinds"))
            .GetDirectories()
            .Select(module => module.Name),
    ];

    private static readonly Dictionary<string, string> ModulesByKind = BuiltInKinds.All.ToDictionary(
        kind => kind.Name,
        kind => kind.ClrType.Namespace!.Split('.')[^1]
    );

    private static readonly (string File, string Module)[] Uses =
    [
        .. from file in GenericFiles()
        from module in ModulesUsedIn(File.ReadLines(Path.Combine(Checkout.Root, file)))
        select (file, module),
    ];

    [Fact]
    public void Generic_code_names_no_kind()
    {
        var violations = Uses.Where(use =>
                !Exceptions.Any(exception => exception.Modules.Any(module => Matches(use, exception.Path, module)))
            )
            .Select(use => $"{use.File} uses the module {use.Module}")
            .ToList();

        Assert.True(
            violations.Count == 0,
            $"Query the KindDefinition instead, or move the code to the module:\n{string.Join('\n', violations)}"
        );
    }

    [Fact]
    public void Every_exception_is_needed() =>
        Assert.Empty(
            from exception in Exceptions
            from module in exception.Modules
            where !Uses.Any(use => Matches(use, exception.Path, module))
            select $"{exception.Path} does not use the module {module}"
        );

    [Fact]
    public void Every_product_project_is_checked() =>
        Assert.Equal(
            new DirectoryInfo(Checkout.Root)
                .GetDirectories()
                .Where(folder => folder.GetFiles("*.csproj").Length > 0)
                .Select(folder => folder.Name)
                .Order(),
            Projects.Order()
        );

    [Theory]
    [InlineData("using GitOpsKafka.Platform.Kinds.Topics.Rules;", "Topics")]
    [InlineData("using GitOpsKafka.Controllers.Users;", "Users")]
    [InlineData("var name = Kinds.Clusters.KafkaCluster.KindName;", "Clusters")]
    [InlineData("if (key.Kind == \"RestProxy\")", "RestProxies")]
    [InlineData("using GitOpsKafka.Controllers.Runner;", null)]
    [InlineData("/// For example, \"KafkaTopic\".", null)]
    public void Use_of_a_module_is_recognized(string line, string? module) =>
        Assert.Equal(module, ModulesUsedIn([line]).SingleOrDefault());

    private static bool Matches((string File, string Module) use, string path, string module) =>
        use.File.StartsWith(path, StringComparison.Ordinal) && (module == AnyModule || module == use.Module);

    /// <summary>Returns the paths of the source files outside the modules, with forward slashes.</summary>
    private static IEnumerable<string> GenericFiles() =>
        from project in Projects
        from file in Directory.GetFiles(Path.Combine(Checkout.Root, project), "*.cs", SearchOption.AllDirectories)
        let parts = Path.GetRelativePath(Checkout.Root, file).Split(Path.DirectorySeparatorChar)
        where parts[1] is not ("bin" or "obj") && !IsInModule(parts)
        select string.Join('/', parts);

    private static bool IsInModule(string[] path) =>
        path switch
        {
            ["platform", "Kinds", _, _, ..] => true,
            ["controllers", var folder, _, ..] => Modules.Contains(folder),
            _ => false,
        };

    /// <summary>Returns the modules whose namespace appears in the code, or whose kind appears as a string.</summary>
    private static IEnumerable<string> ModulesUsedIn(IEnumerable<string> lines) =>
        lines
            .Where(line => !line.TrimStart().StartsWith("//", StringComparison.Ordinal))
            .SelectMany(line => NamespaceOrString().Matches(line))
            .Select(match =>
                ModulesByKind.GetValueOrDefault(match.Groups["string"].Value, match.Groups["module"].Value)
            )
            .Where(Modules.Contains)
            .Distinct();

    [GeneratedRegex(@"\b(Kinds|Controllers)\.(?<module>\w+)|""(?<string>\w+)""", RegexOptions.ExplicitCapture)]
    private static partial Regex NamespaceOrString();
}
