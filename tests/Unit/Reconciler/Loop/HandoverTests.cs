using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Hooks;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Unit.Clients.Leases;
using GitOpsKafka.Tests.Unit.Reconciler.Hooks;
using GitOpsKafka.Tests.Unit.Reconciler.Sources;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

/// <summary>Runs two reconcilers with one Git repository and one simulated API server. They poll once a day.</summary>
public sealed class HandoverTests : IDisposable
{
    // Only a failing test reaches this timeout.
    private readonly CancellationTokenSource _timeout = new(TimeSpan.FromMinutes(1));
    private readonly TemporaryFolder _folder = new();
    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));
    private readonly OriginRepository _repository;

    public HandoverTests()
    {
        _repository = new OriginRepository(_folder.Folder("platform.git"));
        Commit("orders");
    }

    public void Dispose()
    {
        _repository.Dispose();
        _folder.Dispose();
        _timeout.Dispose();
    }

    [Fact]
    public async Task Webhook_that_reaches_the_standby_triggers_the_leader()
    {
        await using var leader = await StartAsync("reconciler-0");
        await WaitForRequestAsync(leader, "orders");
        await using var standby = await StartAsync("reconciler-1");

        Commit("payments");
        standby.Api.State = Connection.Refused;
        Assert.Equal(StatusCodes.Status503ServiceUnavailable, await SendHookAsync(standby, "delivery-1"));
        standby.Api.State = Connection.Healthy;
        Assert.Equal(StatusCodes.Status202Accepted, await SendHookAsync(standby, "delivery-1"));
        await WaitForRequestAsync(leader, "payments");
        Commit("refunds");
        Assert.Equal(StatusCodes.Status202Accepted, await SendHookAsync(standby, "delivery-2"));
        await WaitForRequestAsync(leader, "refunds");

        Assert.Empty(standby.Publisher.Events);
    }

    [Fact]
    public async Task New_leader_requests_open_changes_in_its_own_term_and_the_former_leader_exits()
    {
        await using var former = await StartAsync("reconciler-0");
        Assert.Equal(1, (await WaitForRequestAsync(former, "orders")).Leader!.Epoch);

        // Freeing the Lease has the same result as waiting for it to expire.
        former.Api.State = Connection.Refused;
        await FreeLeaseAsync();
        Commit("payments");
        await using var successor = await StartAsync("reconciler-1");
        Assert.Equal(2, (await WaitForRequestAsync(successor, "orders")).Leader!.Epoch);
        await WaitForRequestAsync(successor, "payments");

        former.Api.State = Connection.Healthy;
        await former.Service.ExecuteTask!.WaitAsync(_timeout.Token);
        Assert.True(former.Lifetime.ApplicationStopping.IsCancellationRequested);
    }

    [Fact]
    public async Task Only_the_leader_sends_feedback()
    {
        using var receiver = new FakeReceiver();
        await receiver.StartAsync();
        _repository.Commit("main", ("broken.yaml", "a: ["));
        await using var leader = await StartAsync("reconciler-0", receiver);
        Assert.Equal("POST /reconciler-0", (await receiver.NextAsync()).Line);

        // A standby that sent feedback would report the same rejection now.
        await using var standby = await StartAsync("reconciler-1", receiver);
        var sha = _repository.Commit("main", ("broken.yaml", "b: ["));
        Assert.Equal(StatusCodes.Status202Accepted, await SendHookAsync(standby, "delivery-1"));
        var second = await receiver.NextAsync();
        Assert.Equal(("POST /reconciler-0", sha), (second.Line, second.Field("commit")));
        Assert.Equal(0, receiver.UnreadCount);

        leader.Api.State = Connection.Refused;
        await FreeLeaseAsync();
        var third = await receiver.NextAsync();
        Assert.Equal(("POST /reconciler-1", sha), (third.Line, third.Field("commit")));
    }

    private static async Task<int?> SendHookAsync(Replica replica, string deliveryId)
    {
        var body = $$"""{"ref":"refs/heads/main","after":"{{deliveryId}}"}""";
        var context = new DefaultHttpContext { Request = { Body = new MemoryStream(Encoding.UTF8.GetBytes(body)) } };
        context.Request.Headers["X-Hub-Signature-256"] = HookReceiverFixture.Sign(body);
        context.Request.Headers["X-GitHub-Delivery"] = deliveryId;
        var result = await replica.Services.GetRequiredService<HookReceiver>().ReceiveAsync(context);
        return ((IStatusCodeHttpResult)result).StatusCode;
    }

    private void Commit(string cluster) =>
        _repository.Commit(
            "main",
            (
                $"{cluster}.yaml",
                $$"""
                apiVersion: gitopskafka.io/v1alpha1
                kind: KafkaCluster
                metadata: {name: {{cluster}}, namespace: streaming}
                spec: {version: 4.2.1, controllers: {replicas: 3, storage: {ephemeral: true} }, brokers: {replicas: 3, storage: {ephemeral: true} }, internalTls: false, authorization: {type: none}, listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }] }
                """
            )
        );

    private Task<PlatformEvent.ChangeRequested> WaitForRequestAsync(Replica replica, string name) =>
        replica.Publisher.NextAsync<PlatformEvent.ChangeRequested>(
            request => request.Resource.Name == name,
            _timeout.Token
        );

    private Task<KubeObject> FreeLeaseAsync()
    {
        var json = Lease.CreateManifest(
            new ObjectKey(ResourceType.Leases, Elections.Namespace, "gitopskafka-reconciler")
        );
        json["spec"] = new JsonObject { ["holderIdentity"] = "" };
        return _api.ApplyAsync(KubeObject.Of(ResourceType.Leases, json), new ApplyOptions("kubectl"), default);
    }

    /// <param name="receiver">Receives the notifications at a path that names the replica; null to send none.</param>
    private async Task<Replica> StartAsync(string identity, FakeReceiver? receiver = null)
    {
        var settings = new Dictionary<string, string?>
        {
            ["Git:Url"] = _repository.Path,
            ["Git:Branch"] = "main",
            ["Git:CacheDirectory"] = _folder.Folder(identity),
            ["Git:PollInterval"] = "1.00:00:00",
            ["Hooks:SecretFile"] = _folder.File("secret", HookReceiverFixture.Secret),
        };
        if (receiver is not null)
        {
            settings["Feedback:NotificationUrlFile"] = _folder.File($"{identity}.url", $"{receiver.Url}/{identity}");
            settings["Feedback:NotificationCaFile"] = _folder.File($"{identity}.crt", receiver.CaPem);
            settings["Feedback:NotificationFormat"] = "json";
            settings["Feedback:NotificationDelay"] = settings["Feedback:NotificationInterval"] = "00:00:00";
        }

        var configuration = new ConfigurationBuilder().AddInMemoryCollection(settings).Build();
        var api = new PartitionedKubernetes(_api);
        var services = new ServiceCollection()
            .AddLogging()
            .AddMetrics()
            .AddSingleton(TimeProvider.System)
            .AddSingleton<IKubernetesApi>(api)
            .AddKafkaAdmins()
            .AddSingleton<IEventPublisher, AwaitableEventPublisher>()
            .AddSingleton<IHostApplicationLifetime, Microsoft.Extensions.Hosting.Internal.ApplicationLifetime>()
            .AddSingleton(new WatchCaches(_api, null, TimeProvider.System, new Random(1), NullLoggerFactory.Instance))
            .AddSingleton(Elections.Create(api, identity, TimeProvider.System))
            .AddReconciler(configuration)
            .AddHooks(configuration.GetSection(HookOptions.Section))
            .AddSingleton<Leadership>()
            .AddSingleton<PushRelay>()
            .BuildServiceProvider();
        var replica = new Replica(services, api);
        await replica.StartAsync();
        return replica;
    }

    private sealed class Replica(ServiceProvider services, PartitionedKubernetes api) : IAsyncDisposable
    {
        private readonly CancellationTokenSource _stop = new();
        private Task _watching = Task.CompletedTask;

        public IServiceProvider Services => services;

        public PartitionedKubernetes Api => api;

        public AwaitableEventPublisher Publisher =>
            (AwaitableEventPublisher)services.GetRequiredService<IEventPublisher>();

        public IHostApplicationLifetime Lifetime => services.GetRequiredService<IHostApplicationLifetime>();

        public ReconcilerHostedService Service =>
            services.GetServices<IHostedService>().OfType<ReconcilerHostedService>().Single();

        public Task StartAsync()
        {
            _watching = services.GetRequiredService<WatchCaches>().RunAsync(_stop.Token);
            return Service.StartAsync(_stop.Token);
        }

        public async ValueTask DisposeAsync()
        {
            await Service.StopAsync(default);
            await _stop.CancelAsync();
            await _watching;
            await services.DisposeAsync();
            _stop.Dispose();
        }
    }
}
