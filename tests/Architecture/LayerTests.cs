using System.Reflection;
using System.Text.RegularExpressions;
using Mono.Cecil;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>
/// Enforces the boundaries within a project. A layer is a pattern for the namespaces below <c>GitOpsKafka</c>, and
/// includes their children.
/// </summary>
public sealed class LayerTests
{
    private const string KafkaClient = @"Clients\.Kafka\.(Calls|Connections|Protocol|Records|ZooKeeper)";
    private const string Clients = @"Core|Clients(?!\.Observers)";
    private const string AllInOne = @"Cli\.(Run|Demo)(?!\.Commands)";

    /// <summary>Each top-level type of the product, with each namespace that it uses.</summary>
    private static readonly HashSet<(string Namespace, string Type, string Target)> Uses = ProductModules.Read(types =>
        (
            from type in types
            from used in UsedBy(type).SelectMany(PartsOf)
            where used.Namespace.Length > 0
            select (type.Namespace, type.Name, used.Namespace)
        ).ToHashSet()
    );

    [Theory]
    [InlineData(@"Core\.Contracts", null)]
    [InlineData(@"Clients\.Network", null)]
    [InlineData(KafkaClient, @"Core\.Contracts|Clients\.Network")]
    [InlineData(@"Clients\.Observers", "Core")]
    [InlineData(@"Clients(?!\.Observers)", "Core")]
    [InlineData("Webhook", $"(?!{KafkaClient})({Clients})")]
    [InlineData(@"Cli\.Simulation", "Core")]
    [InlineData(@"Cli\.Import(?!\.Commands)", Clients)]
    [InlineData(@"Cli\.Install(?!\.Commands)", $"{Clients}|Queries")]
    [InlineData(AllInOne, $@"{Clients}|Reconciler|Worker|Webhook|Queries|Ui|Cli\.Simulation")]
    public void Layer_uses_only_itself_and_the_layers_below_it(string layer, string? below) =>
        Assert.Empty(
            from use in UsesOf(layer)
            where IsIn(use.Target, @"\w+") && !IsIn(use.Target, layer) && (below is null || !IsIn(use.Target, below))
            select use
        );

    [Fact]
    public void Contracts_use_only_the_base_library() =>
        Assert.All(UsesOf(@"Core\.Contracts").Where(use => !IsIn(use.Target, @"Core\.Contracts")), use =>
            Assert.StartsWith("System", use.Target, StringComparison.Ordinal)
        );

    [Fact]
    public void Webhook_does_not_reference_the_Kafka_library() =>
        Assert.DoesNotContain(Assembly.Load("GitOpsKafka.Webhook").GetReferencedAssemblies(), name =>
            name.Name!.StartsWith("Confluent", StringComparison.Ordinal)
        );

    [Fact]
    public void Controllers_do_not_use_their_host() =>
        Assert.DoesNotContain(UsesOf($@"Worker\.(?!{string.Join('|', WorkerHost.Folders)})\w+"), use =>
            WorkerHost.Contains(use.Target)
        );

    private static List<(string Namespace, string Type, string Target)> UsesOf(string layer)
    {
        var uses = Uses.GroupBy(use => use.Namespace).Where(folder => IsIn(folder.Key, layer)).ToList();

        Assert.NotEmpty(uses);
        return [.. uses.SelectMany(folder => folder)];
    }

    /// <summary>ArchUnitNET is not used here, because it mixes up the type arguments of different callers.</summary>
    private static IEnumerable<object?> UsedBy(TypeDefinition type) =>
        [
            type.BaseType,
            .. type.Interfaces.Select(implemented => implemented.InterfaceType),
            .. type.Fields,
            .. type.Methods,
            .. from method in type.Methods
            where method.HasBody
            from instruction in method.Body.Instructions
            select instruction.Operand,
            .. type.NestedTypes.SelectMany(UsedBy),
        ];

    /// <summary>Returns the top-level types that a type or a member names.</summary>
    private static IEnumerable<TypeReference> PartsOf(object? used) =>
        used switch
        {
            GenericParameter => [],
            GenericInstanceType type => type.GenericArguments.Append(type.ElementType).SelectMany(PartsOf),
            TypeSpecification type => PartsOf(type.ElementType),
            TypeReference type => type.IsNested ? PartsOf(type.DeclaringType) : [type],
            FieldReference field => PartsOf(field.DeclaringType).Concat(PartsOf(field.FieldType)),
            GenericInstanceMethod method => method
                .GenericArguments.SelectMany(PartsOf)
                .Concat(PartsOf(method.ElementMethod)),
            MethodReference method => method
                .Parameters.Select(parameter => parameter.ParameterType)
                .Concat([method.DeclaringType, method.ReturnType])
                .SelectMany(PartsOf),
            _ => [],
        };

    private static bool IsIn(string @namespace, string layer) =>
        Regex.IsMatch(@namespace, $@"^GitOpsKafka\.({layer})(\.|$)", RegexOptions.ExplicitCapture);
}
