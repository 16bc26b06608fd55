using System.Net;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Mirrors;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Worker.Approvals;
using GitOpsKafka.Worker.Mirrors;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Mirrors;

/// <summary>Tests that gaps and their events survive restarts and failed writes.</summary>
public sealed class MirrorGapTrackerTests : IAsyncLifetime, IKafkaAdminProvider
{
    private const string Detected = "gap.detected offsets 100 to 1099 of orders.v1-0 [Skipped]";

    private static readonly ApplyOptions Kubectl = new("kubectl");

    private readonly FakeTimeProvider _clock = new();
    private readonly MemoryEventPublisher _publisher = new();
    private readonly ModelMirror _model = new();
    private readonly FailingApi _api;
    private readonly ReceivedApprovals _approvals;
    private KafkaMirror _mirror = (KafkaMirror)World.Mirror().Value;
    private MirrorGapTracker _tracker;

    public MirrorGapTrackerTests()
    {
        _api = new FailingApi(new SimulatedKubernetes(_clock, new Random(1)));
        _approvals = new ReceivedApprovals(_clock);
        _tracker = new MirrorGapTracker(_api, this, _publisher, _approvals, _clock);
    }

    public async Task InitializeAsync()
    {
        await _api.ApplyAsync(World.Connect().Manifest, Kubectl, default);
        _model.Produce(100).Copy().Stop();
        await UpdateAsync();
        _model.Produce(1000).RemoveBefore(1100);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public IKafkaAdmin For(ResourceKey cluster) => throw new InvalidOperationException("No test counts records.");

    [Fact]
    public async Task Gap_survives_restarts_until_it_is_accepted_and_each_event_is_published_once()
    {
        Restart();
        var stopping = await UpdateAsync();
        Assert.Empty(stopping.Gaps!);
        Assert.Contains("orders.v1-0", stopping.Doubt, StringComparison.Ordinal);
        await UpdateAsync();
        Restart();

        var (gaps, doubt) = await _tracker.UpdateAsync(_mirror, reading: null, default);
        Assert.Null(doubt);
        var id = MirrorGaps.IdOf(gaps!)!;
        var annotations = new Dictionary<string, string> { ["gitopskafka.io/approve"] = $"{id} until 2099-01-01" };
        _mirror = _mirror with { Metadata = _mirror.Metadata with { Annotations = annotations } };
        Assert.NotEmpty((await UpdateAsync()).Gaps!);

        _approvals.Set(_mirror.Key, new GrantedApproval(annotations.Values.Single(), "user ada"));
        await UpdateAsync();
        Restart();

        Assert.Empty((await UpdateAsync()).Gaps!);
        Assert.Equal([Detected, $"gap.accepted offsets 100 to 1099 of orders.v1-0, as {id}"], _publisher.Lines);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Failure_neither_hides_a_gap_nor_loses_its_event(bool isSpoolFull)
    {
        (_publisher.IsFull, _api.RejectsLedger) = (isSpoolFull, !isSpoolFull);
        var failed = await UpdateAsync();
        Assert.Single(failed.Gaps!);
        Assert.NotNull(failed.Doubt);
        (_publisher.IsFull, _api.RejectsLedger) = (false, false);

        Restart();
        await UpdateAsync();
        await UpdateAsync();

        Assert.Equal([Detected], _publisher.Lines);
    }

    [Fact]
    public async Task Damaged_ledger_is_reported_and_its_replacement_keeps_the_gaps_of_the_status()
    {
        var gaps = (await UpdateAsync()).Gaps!;
        _mirror = _mirror with { Status = new KafkaMirrorStatus().WithGaps(gaps) };
        var damaged = JsonNode.Parse(
            """
            {"apiVersion": "v1", "kind": "ConfigMap", "data": {"ledger.v1": "text"},
             "metadata": {"name": "legacy.mirror-ledger", "namespace": "streaming"}}
            """
        );
        await _api.ApplyAsync(KubeObject.Of(ResourceType.ConfigMaps, damaged!), Kubectl, default);
        Restart();

        var unknown = await UpdateAsync();
        Assert.Null(unknown.Gaps);
        Assert.EndsWith("delete it", unknown.Doubt, StringComparison.Ordinal);

        await _api.DeleteAsync(LedgerConfigMap.KeyOf(_mirror), null, default);
        Assert.Equal(gaps, (await UpdateAsync()).Gaps);
    }

    [Fact]
    public async Task Failed_check_does_not_leave_the_mirror_caught_up()
    {
        var live = await _api.ApplyAsync(World.Mirror().Manifest, Kubectl, default);
        var caughtUp = JsonNode.Parse(
            """{"lag": 0, "conditions": [{"type": "CaughtUp", "status": "True", "reason": "AllRecordsCopied", "message": "all"}]}"""
        );
        var manager = new ApplyOptions(MetadataKeys.StatusManager);
        live = await _api.ApplyStatusAsync(live.ToApplyPatch("status", caughtUp!.AsObject()), manager, default);
        await using var worker = TestWorkerServices.Create(_api, this, _clock).BuildServiceProvider();

        await worker.GetRequiredService<MirrorMonitor>().ReconcileAsync(live, ObservedState.Unknown, default);

        var latest = (await _api.GetAsync(live.Key, default))!;
        Assert.True(latest.IsCondition(MirrorChecks.CaughtUp, "Unknown"));
        Assert.Null(MirrorStatus.Read(latest).Lag);
    }

    private void Restart() => _tracker = new MirrorGapTracker(_api, this, _publisher, _approvals, _clock);

    private Task<(IReadOnlyList<MirrorGap>? Gaps, string? Doubt)> UpdateAsync()
    {
        _clock.Advance(TimeSpan.FromSeconds(10));
        return _tracker.UpdateAsync(_mirror, _model.Read(), default);
    }

    /// <summary>Denies access to Secrets, and writes of the ledger on request.</summary>
    private sealed class FailingApi(IKubernetesApi inner) : DelegatingKubernetesApi(inner)
    {
        public bool RejectsLedger { get; set; }

        public override Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
            key.Type == ResourceType.Secrets ? throw Forbidden() : base.GetAsync(key, cancellationToken);

        protected override Task<T> WriteAsync<T>(string operation, ObjectKey key, Func<Task<T>> write) =>
            RejectsLedger ? throw Forbidden() : write();

        private static KubernetesApiException Forbidden() => new(HttpStatusCode.Forbidden, "Forbidden", "denied");
    }
}
