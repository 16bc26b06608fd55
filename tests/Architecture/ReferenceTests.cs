using System.Reflection;
using ArchUnitNET.Domain;
using ArchUnitNET.Loader;
using ArchUnitNET.xUnit;
using static ArchUnitNET.Fluent.ArchRuleDefinition;
using Assembly = System.Reflection.Assembly;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>
/// Enforces the allowed project references. The clients depend on the core, the processes depend on the clients, and
/// the CLI may depend on all of them. <see cref="LayerTests"/> enforces the boundaries within a project.
/// </summary>
public sealed class ReferenceTests
{
    private static readonly Assembly Core = Assembly.Load("GitOpsKafka.Core");
    private static readonly string[] Libraries = ["GitOpsKafka.Core", "GitOpsKafka.Clients"];

    private static readonly ArchUnitNET.Domain.Architecture LoadedArchitecture = new ArchLoader()
        .LoadAssemblies(Core)
        .Build();

    public static TheoryData<string, string[]> AllowedReferences =>
        new()
        {
            { "GitOpsKafka.Core", [] },
            { "GitOpsKafka.Clients", ["GitOpsKafka.Core"] },
            { "GitOpsKafka.Reconciler", Libraries },
            { "GitOpsKafka.Worker", Libraries },
            { "GitOpsKafka.Webhook", Libraries },
            { "GitOpsKafka.Backup", Libraries },
            { "GitOpsKafka.Queries", Libraries },
            { "GitOpsKafka.Ui", [.. Libraries, "GitOpsKafka.Queries"] },
        };

    [Theory]
    [MemberData(nameof(AllowedReferences))]
    public void Projects_reference_only_the_layers_below_them(string project, string[] allowed)
    {
        var references = Assembly
            .Load(project)
            .GetReferencedAssemblies()
            .Select(name => name.Name!)
            .Where(name => name.StartsWith("GitOpsKafka.", StringComparison.Ordinal));

        Assert.Empty(references.Except(allowed));
    }

    /// <summary>The mutation tests are exempt, because they compile the unit tests for another xUnit version.</summary>
    [Fact]
    public void Test_projects_link_no_sources() =>
        Assert.Equal(
            ["Mutation"],
            from folder in new DirectoryInfo(Path.Combine(Checkout.Root, "tests")).GetDirectories()
            from project in folder.GetFiles("*.csproj")
            where File.ReadAllText(project.FullName).Contains("<Compile Include=\"..", StringComparison.Ordinal)
            select folder.Name
        );

    [Theory]
    [InlineData("Confluent.Kafka")]
    [InlineData("LibGit2Sharp")]
    [InlineData("MassTransit")]
    [InlineData("Microsoft.AspNetCore")]
    public void Core_references_no_network_library(string library) =>
        Assert.DoesNotContain(Core.GetReferencedAssemblies(), name =>
            name.Name!.StartsWith(library, StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("System.Console")]
    [InlineData("System.CommandLine")]
    [InlineData("Spectre.Console")]
    public void Read_model_references_no_console_library(string library) =>
        Assert.DoesNotContain(Assembly.Load("GitOpsKafka.Queries").GetReferencedAssemblies(), name =>
            name.Name!.StartsWith(library, StringComparison.Ordinal)
        );

    [Fact]
    public void Core_uses_no_files_sockets_timers_or_processes()
    {
        string[] ioTypes =
        [
            "System.IO.File",
            "System.IO.FileStream",
            "System.IO.Directory",
            "System.Net.Http.HttpClient",
            "System.Net.Sockets.Socket",
            "System.Threading.Timer",
            "System.Diagnostics.Process",
        ];

        var violations = LoadedArchitecture
            .Types.Where(type => type.Assembly.Name.StartsWith("GitOpsKafka.Core", StringComparison.Ordinal))
            .SelectMany(type =>
                type.Dependencies.Select(dependency => $"{type.FullName} uses {dependency.Target.FullName}")
            )
            .Where(text => ioTypes.Any(effect => text.EndsWith(" uses " + effect, StringComparison.Ordinal)));

        Assert.Empty(violations);
    }

    [Fact]
    public void Pure_logic_does_not_depend_on_ports()
    {
        string[] pureNamespaces =
        [
            "Kinds",
            "Certificates",
            "Servers",
            "Planning",
            "Gating",
            "Rendering",
            "Rules",
            "Manifests",
            "Events",
            "Status",
            "Credentials",
        ];

        var rule = Types()
            .That()
            .ResideInNamespaceMatching($@"^GitOpsKafka\.Core\.({string.Join('|', pureNamespaces)})")
            .Should()
            .NotDependOnAny(
                Types()
                    .That()
                    .ResideInNamespaceMatching(@"^GitOpsKafka\.Core\.Ports")
                    .Or()
                    .Are(typeof(ServerApiException), typeof(IKafkaQuery<>))
            );

        rule.Check(LoadedArchitecture);
    }

    [Fact]
    public void Generic_core_code_does_not_depend_on_a_module()
    {
        // These types are specific to a module, but are not in its folder. Do not add to this list.
        string[] exceptions = ["GitOpsKafka.Core.Ports.ISchemaRegistry"];

        var dependents = LoadedArchitecture
            .Types.Where(type => type.FullName.StartsWith("GitOpsKafka.Core.", StringComparison.Ordinal))
            .Where(type => !IsInModule(type) && type.FullName != "GitOpsKafka.Core.Kinds.BuiltInKinds")
            // The event cluster is not generic code. It consists of resources of three kinds.
            .Where(type => !type.FullName.StartsWith("GitOpsKafka.Core.EventClusters.", StringComparison.Ordinal))
            .Where(type => type.Dependencies.Any(dependency => IsInModule(dependency.Target)))
            .Select(type => type.FullName)
            .ToList();

        Assert.True(
            dependents.ToHashSet().SetEquals(exceptions),
            $"These types depend on a module: {string.Join(", ", dependents)}"
        );
    }

    private static bool IsInModule(IType type) =>
        type.Namespace?.FullName.StartsWith("GitOpsKafka.Core.Kinds.", StringComparison.Ordinal) == true;
}
