using System.Net;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Tests.Unit.Worker.Clusters.Teardowns;
using GitOpsKafka.Worker.Clusters.Certificates;
using GitOpsKafka.Worker.Migrations.Users;
using GitOpsKafka.Worker.Users;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Users;

/// <summary>
/// A simulated cluster with authorization and a SCRAM listener, and the workers that manage its users.
/// </summary>
internal sealed class UserFixture
{
    public static readonly ObjectKey User = World.User().Manifest.Key;

    public static readonly ObjectKey Secret = new(ResourceType.Secrets, "streaming", "checkout");

    private readonly SimulatedPlatform _platform = new();
    private int _changeCount;

    public IKubernetesApi Api => _platform.Api;

    public IKafkaAdmin Kafka => _platform.Orders;

    public DateTimeOffset Now => _platform.Clock.GetUtcNow();

    /// <summary>Replaces the clusters that <see cref="ApplyAsync"/> uses.</summary>
    public IKafkaAdminProvider? WorkerKafka { get; set; }

    /// <summary>Whether the requests of <see cref="ApplyAsync"/> approve the takeover of an existing principal.</summary>
    public bool ApprovesTakeover { get; set; }

    /// <summary>Whether the loops' writes to Kafka fail as if no broker responded.</summary>
    public bool IsKafkaUnavailable { get; set; }

    /// <summary>
    /// A write of the loops that Kubernetes always rejects, such as <c>apply Secret/streaming/checkout</c>.
    /// </summary>
    public string? RejectedWrite { get; set; }

    /// <summary>Whether the worker's cache keeps the users as they were when its loops started.</summary>
    public bool IsUserCacheStale { get; set; }

    public void Run(Func<Task> test) =>
        _platform.Run(async () =>
        {
            await _platform.ApplyAsync(
                OrdersCluster(
                    """{"version": "4.2.1", "authorization": {"type": "simple"}, "listeners": [{"name": "login", "port": 9093, "authentication": {"type": "scram-sha-512"} }] }"""
                )
            );
            await SetBootstrapAddressAsync("orders-bootstrap:9093");
            var brokers = Brokers().ToNode();
            brokers["spec"]!["template"]!["metadata"]!["annotations"] = Patch(
                """{"gitopskafka.io/internal-principals": "Isolated"}"""
            );
            await _platform.ApplyAsync(KubeObject.Of(ResourceType.StatefulSets, brokers));
            await _platform.WaitAsync(15);
            await test();
        });

    /// <summary>Sets the bootstrap address in the cluster's status.</summary>
    public Task SetBootstrapAddressAsync(string bootstrap) =>
        _platform.Api.SetStatusAsync(
            World.Cluster().Manifest.Key,
            $$"""{"listeners": [{"name": "login", "bootstrapServers": "{{bootstrap}}"}] }"""
        );

    public async Task StopBrokersAsync()
    {
        foreach (var pod in (await _platform.Api.ListAsync(ResourceType.Pods, null, null, default)).Items)
            _platform.Nodes.FailNode(pod.Key);
        await _platform.WaitAsync(30);
    }

    public Task WaitAsync(double seconds) => _platform.WaitAsync(seconds);

    public Task<KubeObject?> FindAsync(ObjectKey key) => _platform.Api.GetAsync(key, default);

    public async Task<List<KubeObject>> ListRecordsAsync(OperationType type)
    {
        var records = await _platform.Api.ListAsync(ResourceType.KafkaOperations, null, null, default);
        return [.. records.Items.Where(record => record.At("spec", "type")?.GetString() == type.Name)];
    }

    public Task DeleteAsync(ObjectKey key) => _platform.Api.DeleteConfirmedAsync(key);

    public Task RotateAsync(string value) =>
        _platform.Api.PatchAsync(
            User,
            Patch($$"""{"metadata": {"annotations": {"gitopskafka.io/rotate": "{{value}}"} } }"""),
            "kubectl-annotate",
            default
        );

    public async Task<string> GetPasswordAsync() =>
        Encoding.UTF8.GetString((await FindAsync(Secret))!.At("data", "password")!.Value.GetBytesFromBase64());

    /// <summary>Returns whether Kafka accepts the password in the user's Secret.</summary>
    public async Task<bool> CanAuthenticateAsync() =>
        _platform.OrdersCluster.Accepts("checkout", await GetPasswordAsync());

    public bool Accepts(string password) => Accepts("checkout", password);

    public bool Accepts(string user, string password) => _platform.OrdersCluster.Accepts(user, password);

    public Task PatchAsync(ObjectKey key, string json) =>
        _platform.Api.PatchAsync(key, Patch(json), "kubectl", default);

    /// <summary>Applies an object, such as a Secret, directly to the API server.</summary>
    public Task ApplyObjectAsync(KubeObject resource) => _platform.ApplyAsync(resource);

    /// <summary>Returns a worker that keeps its memory between changes.</summary>
    public ServiceProvider CreateWorker() => _platform.WorkerServices(kafka: WorkerKafka).BuildServiceProvider();

    /// <summary>Applies one change with a new worker.</summary>
    /// <param name="onWrite">Called with each write, either before or after it.</param>
    public async Task<Outcome> ApplyAsync(
        DesiredResource desired,
        Action<string>? onWrite = null,
        bool callAfterWrite = false,
        ChangeOperation operation = ChangeOperation.Update
    )
    {
        var (before, after) = (callAfterWrite ? null : onWrite, callAfterWrite ? onWrite : null);
        await using var services = TestWorkerServices
            .Create(
                new Tests.Unit.Worker.Applying.InterceptingKubernetesApi(_platform.Api, before, after),
                new InterceptingKafka(WorkerKafka ?? _platform.Kafka, before, after),
                _platform.Clock
            )
            .BuildServiceProvider();
        var request = ChangeRequests.Of(desired, $"change-{++_changeCount}", operation) with
        {
            Approval = ApprovesTakeover ? new GrantedApproval("takeover=checkout until 2099-01-01", "user anna") : null,
        };
        return await services.ApplyAsync(request, desired);
    }

    /// <summary>Deletes the user, as a commit that removes its manifest would.</summary>
    public async Task<Outcome> PruneAsync(ServiceProvider worker)
    {
        var change = Planner.PlanDelete(
            World.User().Key,
            World.Commit,
            await worker.GetRequiredService<UncachedObserver>().ObserveResourceAsync(User, default)
        )!;
        return await worker
            .GetRequiredService<ChangeRunner>()
            .DeleteAsync(ChangeRequests.Of(World.User(), change.Id, ChangeOperation.Delete), default, default);
    }

    /// <summary>Runs the test while a worker's loops remove deleted users and update the Secrets of users.</summary>
    public async Task RunWithLoopsAsync(Func<ServiceProvider, Task> test)
    {
        var caches = _platform.CreateCaches(
            IsUserCacheStale
                ? new StaleWatchKubernetes(_platform.Api, ResourceKinds.Users) { HasInitialList = true }
                : null
        );
        var kafka = new InterceptingKafka(_platform.Kafka, _ =>
        {
            if (IsKafkaUnavailable)
                throw new ServerApiException(isRejection: false, "no broker answered in 15 s");
        });
        var kubernetes = new Tests.Unit.Worker.Applying.InterceptingKubernetesApi(
            _platform.Api,
            write =>
            {
                if (write == RejectedWrite)
                    throw new KubernetesApiException(
                        HttpStatusCode.UnprocessableEntity,
                        "Invalid",
                        "field is immutable when `immutable` is set"
                    );
            },
            null
        );
        await using var services = _platform
            .WorkerServices(kubernetes, kafka)
            .AddSingleton(caches)
            .AddSingleton(new ProgressDeadlineFactory(_platform.Clock, caches, new Random(1)))
            .AddSingleton(Options.Create(new CertificateOptions()))
            .AddSingleton<UserRemovalLoop>()
            .AddSingleton<UserSecretLoop>()
            .AddSingleton<UserHistoryLoop>()
            .BuildServiceProvider();
        await using var loops = new BackgroundLoops(
            caches.RunAsync,
            services.RunLoopAsync<UserRemovalLoop>,
            services.RunLoopAsync<UserSecretLoop>,
            services.RunLoopAsync<UserHistoryLoop>
        );
        await test(services);
    }
}
