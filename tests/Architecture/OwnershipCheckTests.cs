using System.Reflection;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Worker;
using GitOpsKafka.Worker.Writes;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Architecture;

/// <summary>Enforces that no code can write a Kubernetes object without the ownership check.</summary>
public sealed class OwnershipCheckTests
{
    private static readonly string[] Reads = ["GetAsync", "ListAsync", "WatchAsync"];

    /// <summary>The writers outside the controllers that need no check of their own.</summary>
    private static readonly string[] ExemptWriters =
    [
        // They forward the writes of others.
        "FaultyKubernetes",
        "KillingKubernetes",
        "DelegatingKubernetesApi",
        "StatusRejectionReporter",
        // They only send dry runs.
        "ClusterLookup",
        "InstallationChecks",
        // They annotate the resource, source or record that the user names, or remove the finalizer of GitOpsKafka.
        "ClusterRequester`1",
        "DecisionHandler",
        "ReconcileHandler",
        "ResourceApprover",
        "SuspendHandler",
        "RemoveFinalizersCommand",
        "Uninstaller",
        // It sets only its own label on a namespace, which belongs to the user.
        "NamespaceLabelLoop",
        // They change only what they have created, or a simulated server.
        "RepositoryStatusStore",
        "ClusterPlatform",
        "ClusterSetup",
        "ShowcaseActivity",
        "ShowcaseSetup",
    ];

    public static TheoryData<string> Writes =>
        new(typeof(IKubernetesApi).GetMethods().Select(method => method.Name).Except(Reads));

    [Theory]
    [MemberData(nameof(Writes))]
    public async Task Client_of_the_worker_rejects_every_write_to_a_foreign_object(string write)
    {
        const string Json = """
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "orders", "namespace": "streaming"}}
            """;
        var server = new SimulatedKubernetes(TimeProvider.System, new Random(1));
        var desired = KubeObject.Of(ResourceType.ConfigMaps, JsonNode.Parse(Json)!);
        var foreign = await server.ApplyAsync(desired, new ApplyOptions("helm"), default);
        await using var services = new ServiceCollection()
            .AddSingleton(TimeProvider.System)
            .AddSingleton<IKubernetesApi>(server)
            .AddChangeHandling()
            .BuildServiceProvider();
        object[] values =
        [
            desired,
            foreign.Key,
            foreign.Uid,
            new ApplyOptions("gitopskafka"),
            new JsonArray(),
            CancellationToken.None,
        ];
        var method = typeof(IKubernetesApi).GetMethod(write)!;
        object[] arguments =
        [
            .. method.GetParameters().Select(item => values.Single(item.ParameterType.IsInstanceOfType)),
        ];

        var rejection = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            (Task)
                method.Invoke(
                    services.GetRequiredService<IKubernetesApi>(),
                    BindingFlags.DoNotWrapExceptions,
                    null,
                    arguments,
                    null
                )!
        );

        Assert.Equal(write == nameof(IKubernetesApi.CreateAsync) ? "AlreadyExists" : "NameTaken", rejection.Reason);
    }

    [Fact]
    public void Worker_reaches_Kubernetes_only_through_the_decorated_port() =>
        Assert.Empty(FindOtherClients(typeof(WorkerServices).Assembly));

    [Fact]
    public void Use_of_another_client_is_recognized() =>
        Assert.Contains("KubernetesHttpApi", FindOtherClients(Assembly.Load("gitopskafka")));

    [Fact]
    public void Every_writer_of_the_other_processes_checks_the_owner()
    {
        var writers = Directory
            .GetFiles(AppContext.BaseDirectory, "*.dll")
            .Where(file =>
                Path.GetFileName(file).Split('.')
                    is ["GitOpsKafka" or "gitopskafka", not ("Tests" or "TestCluster"), ..]
            )
            .SelectMany(FindUncheckedWriters)
            .ToList();

        Assert.Contains("SuspendHandler", writers);
        Assert.Empty(writers.Except(ExemptWriters));
    }

    private static List<string> FindUncheckedWriters(string file)
    {
        using var module = Mono.Cecil.ModuleDefinition.ReadModule(file);
        return
        [
            .. from type in module.Types
            where module.Assembly.Name.Name != WorkerHost.Root || WorkerHost.Contains(type.Namespace)
            let calls = CallsOf(type).ToList()
            where calls.Exists(call => call.DeclaringType.Name == nameof(IKubernetesApi) && !Reads.Contains(call.Name))
            where !calls.Exists(call => call.DeclaringType.Name == nameof(InstallationObjects))
            select type.Name,
        ];
    }

    private static IEnumerable<Mono.Cecil.MethodReference> CallsOf(Mono.Cecil.TypeDefinition type) =>
        type
            .Methods.Where(method => method.HasBody)
            .SelectMany(method => method.Body.Instructions)
            .Select(instruction => instruction.Operand)
            .OfType<Mono.Cecil.MethodReference>()
            .Concat(type.NestedTypes.SelectMany(CallsOf));

    /// <summary>The container has the undecorated client as a keyed service.</summary>
    private static List<string> FindOtherClients(Assembly assembly)
    {
        using var module = Mono.Cecil.ModuleDefinition.ReadModule(assembly.Location);
        return
        [
            .. from type in module.GetTypeReferences()
            where
                type.Name is "KubernetesHttpApi" or "ApiClient" or "KubernetesConnection" or "KeyedService"
                || type.FullName is "k8s.Kubernetes" or "k8s.IKubernetes" or "k8s.GenericClient"
            select type.Name,
        ];
    }
}
