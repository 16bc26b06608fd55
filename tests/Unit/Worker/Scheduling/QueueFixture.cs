using System.Diagnostics.Metrics;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Worker.Scheduling;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Scheduling;

/// <summary>A loop over topics that records its calls, with its queue and a simulated API server.</summary>
internal sealed class QueueFixture(LoopSettings settings) : ControlLoop
{
    private IServiceProvider? _services;

    public override LoopSettings Settings => settings;

    public SimulatedPlatform Platform { get; } = new();

    public WorkerAssignment Assignment { get; } = new();

    public MemoryLog<WorkQueue> Warnings { get; } = new();

    public MemoryLog<LoopSupervisor> Errors { get; } = new();

    /// <summary>The calls, such as <c>orders@2</c> after 2 s, or <c>release orders@2</c>.</summary>
    public List<string> Calls { get; } = [];

    public Func<WorkItem, Task<LoopResult>> Reconcile { get; set; } = _ => Task.FromResult(LoopResult.Done);

    public Predicate<KubeObject> Selection { get; set; } = _ => true;

    public Action<Predicate<KubeObject>> Trigger { get; private set; } = null!;

    public override bool Selects(KubeObject live, ObservedState observed) => Selection(live);

    public override void Subscribe(Action<Predicate<KubeObject>> trigger) => Trigger = trigger;

    public override Task<LoopResult> ReconcileAsync(WorkItem item, CancellationToken cancellationToken)
    {
        Calls.Add(Describe(item));
        return Reconcile(item);
    }

    public override Task ReleaseAsync(WorkItem item)
    {
        Calls.Add($"release {Describe(item)}");
        return Task.CompletedTask;
    }

    /// <param name="topics">The topics of the cluster <c>main</c> that exist before the queue starts.</param>
    public void Run(string[] topics, Func<Task> test) =>
        Platform.Run(async () =>
        {
            foreach (var topic in topics)
                await ApplyTopicAsync(topic);
            var caches = Platform.CreateCaches();
            await using var services = new ServiceCollection()
                .AddMetrics()
                .AddSingleton<TimeProvider>(Platform.Clock)
                .AddSingleton<ILogger<WorkQueue>>(Warnings)
                .AddSingleton<ILogger<LoopSupervisor>>(Errors)
                .AddSingleton(Assignment)
                .AddSingleton(caches)
                .AddLoop<QueueFixture>()
                .BuildServiceProvider();
            _services = services;
            using var stop = new CancellationTokenSource();
            var queue = services.GetRequiredService<WorkQueue>();
            var running = Task.WhenAll(caches.RunAsync(stop.Token), queue.RunAsync(this, stop.Token));
            await Platform.WaitAsync(0.01);

            await test();

            stop.Cancel();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        });

    public Task<KubeObject> ApplyTopicAsync(string name, string cluster = "main", int partitions = 1) =>
        ApplyAsync(
            ResourceKinds.Topics,
            name,
            $$"""{"clusterRef": {"name": "{{cluster}}"}, "partitions": {{partitions}} }"""
        );

    public Task<KubeObject> ApplyAsync(ResourceType type, string name, string spec) =>
        Platform.ApplyAsync(
            Of(type, $$"""{"metadata": {"name": "{{name}}", "namespace": "streaming"}, "spec": {{spec}} }""")
        );

    public Task<bool> DeleteAsync(ResourceType type, string name) =>
        Platform.Api.DeleteAsync(new ObjectKey(type, "streaming", name), null, default);

    public async Task<LoopResult> WorkAsync(double seconds, LoopResult result)
    {
        await Platform.WaitAsync(seconds);
        return result;
    }

    public double Measure(string instrumentName)
    {
        var meters = _services!.GetRequiredService<IMeterFactory>();
        return Assert.Single(MetricRecorder.ReadGauge(meters, $"gitopskafka.workqueue.{instrumentName}")).Value;
    }

    private string Describe(WorkItem item) => $"{item.Live.Key.Name}@{(int)Platform.Clock.Elapsed.TotalSeconds}";
}
