using System.Reflection;
using ArchUnitNET.Domain;
using ArchUnitNET.Loader;
using ArchUnitNET.xUnit;
using static ArchUnitNET.Fluent.ArchRuleDefinition;
using Assembly = System.Reflection.Assembly;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>
/// Enforces the allowed project references. The platform and the Kafka client share only the contracts. The adapters
/// depend on both, the controllers and the processes depend on the adapters, and the CLI may depend on all of them.
/// </summary>
public sealed class ReferenceTests
{
    private static readonly Assembly Contracts = Assembly.Load("GitOpsKafka.Core.Contracts");
    private static readonly Assembly Platform = Assembly.Load("GitOpsKafka.Platform");
    private static readonly Assembly Adapters = Assembly.Load("GitOpsKafka.Adapters");
    private static readonly Assembly Reconciler = Assembly.Load("GitOpsKafka.Reconciler");
    private static readonly Assembly Worker = Assembly.Load("GitOpsKafka.Worker");
    private static readonly Assembly Webhook = Assembly.Load("GitOpsKafka.Webhook");
    private static readonly Assembly Simulation = Assembly.Load("GitOpsKafka.Cli.Simulation");

    private static readonly ArchUnitNET.Domain.Architecture LoadedArchitecture = new ArchLoader()
        .LoadAssemblies(Contracts, Platform, Adapters, Reconciler, Worker, Webhook, Simulation)
        .Build();

    private static readonly string[] Core = ["GitOpsKafka.Core.Contracts", "GitOpsKafka.Platform"];
    private static readonly string[] Clients =
    [
        .. Core,
        "GitOpsKafka.Clients.Network",
        "GitOpsKafka.Clients.Kafka.Calls",
    ];

    public static TheoryData<string, string[]> AllowedReferences =>
        new()
        {
            { "GitOpsKafka.Core.Contracts", [] },
            { "GitOpsKafka.Platform", ["GitOpsKafka.Core.Contracts"] },
            { "GitOpsKafka.Clients.Network", [] },
            { "GitOpsKafka.Clients.Kafka.Calls", ["GitOpsKafka.Core.Contracts", "GitOpsKafka.Clients.Network"] },
            { "GitOpsKafka.Adapters", Clients },
            { "GitOpsKafka.Clients.Observers", Core },
            { "GitOpsKafka.Worker", [.. Clients, "GitOpsKafka.Adapters", "GitOpsKafka.Clients.Observers"] },
            { "GitOpsKafka.Reconciler", [.. Clients, "GitOpsKafka.Adapters", "GitOpsKafka.Clients.Observers"] },
            { "GitOpsKafka.Worker", [.. Clients, "GitOpsKafka.Adapters", "GitOpsKafka.Worker"] },
            { "GitOpsKafka.Webhook", [.. Clients, "GitOpsKafka.Adapters"] },
            { "GitOpsKafka.Queries", [.. Clients, "GitOpsKafka.Adapters"] },
            { "GitOpsKafka.Ui", [.. Clients, "GitOpsKafka.Adapters", "GitOpsKafka.Queries"] },
            { "GitOpsKafka.Backup", [.. Clients, "GitOpsKafka.Adapters"] },
            { "GitOpsKafka.Cli.Import", [.. Clients, "GitOpsKafka.Adapters"] },
            { "GitOpsKafka.Cli.Install", [.. Clients, "GitOpsKafka.Adapters", "GitOpsKafka.Queries"] },
            { "GitOpsKafka.Cli.Simulation", Core },
            {
                "GitOpsKafka.Cli.Run",
                [
                    .. Clients,
                    "GitOpsKafka.Adapters",
                    "GitOpsKafka.Worker",
                    "GitOpsKafka.Reconciler",
                    "GitOpsKafka.Worker",
                    "GitOpsKafka.Webhook",
                    "GitOpsKafka.Queries",
                    "GitOpsKafka.Ui",
                    "GitOpsKafka.Cli.Simulation",
                ]
            },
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
    public void Platform_references_no_network_library(string library) =>
        Assert.DoesNotContain(Platform.GetReferencedAssemblies(), name =>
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
    public void Contracts_reference_only_the_base_library() =>
        Assert.All(Contracts.GetReferencedAssemblies(), name =>
            Assert.StartsWith("System.", name.Name, StringComparison.Ordinal)
        );

    /// <summary>The test reads the lock file, because an assembly does not show the use of a constant.</summary>
    [Fact]
    public void Kafka_client_builds_without_the_platform() =>
        Assert.DoesNotContain(
            "GitOpsKafka.Platform",
            File.ReadAllText(Path.Combine(Checkout.Root, "kafka", "packages.lock.json")),
            StringComparison.OrdinalIgnoreCase
        );

    [Theory]
    [InlineData("GitOpsKafka.Core.Contracts")]
    [InlineData("GitOpsKafka.Platform")]
    public void Core_uses_no_files_sockets_timers_or_processes(string project)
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
            .Types.Where(type => type.Assembly.Name.StartsWith(project, StringComparison.Ordinal))
            .SelectMany(type =>
                type.Dependencies.Select(dependency => $"{type.FullName} uses {dependency.Target.FullName}")
            )
            .Where(text => ioTypes.Any(effect => text.EndsWith(" uses " + effect, StringComparison.Ordinal)));

        Assert.Empty(violations);
    }

    [Fact]
    public void Webhook_does_not_reference_the_Kafka_client() =>
        Assert.DoesNotContain(Webhook.GetReferencedAssemblies(), name =>
            name.Name!.StartsWith("Confluent", StringComparison.Ordinal)
            || name.Name == "GitOpsKafka.Clients.Kafka.Calls"
        );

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
            .ResideInNamespaceMatching($@"^GitOpsKafka\.Platform\.({string.Join('|', pureNamespaces)})")
            .Should()
            .NotDependOnAny(
                Types()
                    .That()
                    .ResideInNamespaceMatching(@"^GitOpsKafka\.Platform\.Ports")
                    .Or()
                    .Are(typeof(ServerApiException), typeof(IKafkaQuery<>))
            );

        rule.Check(LoadedArchitecture);
    }

    [Fact]
    public void Generic_platform_code_does_not_depend_on_a_module()
    {
        // These types are specific to a module, but are not in its folder. Do not add to this list.
        string[] exceptions = ["GitOpsKafka.Core.Ports.ISchemaRegistry"];

        var dependents = LoadedArchitecture
            .Types.Where(type => type.FullName.StartsWith("GitOpsKafka.Platform.", StringComparison.Ordinal))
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
