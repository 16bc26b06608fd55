namespace GitOpsKafka.Tests.Support.Events;

/// <summary>Provides one event of every type, about the resources of a small streaming team.</summary>
internal static class SampleEvents
{
    public static readonly DateTimeOffset Noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    public static readonly Commit Commit = new(
        ResourceKey.Parse("GitSource/streaming/platform"),
        "https://git.example.org/streaming/platform",
        "main",
        new string('a', 40),
        "Ada <ada@example.org>",
        "Ada <ada@example.org>",
        "Raise retention of orders\n\nAgreed with \"finance\" — see ☂.",
        Noon.AddMinutes(-5),
        7
    );

    public static ResourceKey Topic(string name) => ResourceKey.Of("KafkaTopic", "streaming", name);

    public static PlatformEvent.ChangeRequested Requested(
        string changeId,
        ResourceKey resource,
        long commitSequence = 7
    ) =>
        new(
            changeId,
            "plan-1",
            ChangeOperation.Update,
            resource,
            CauseData.Of(new Cause.FromCommit(Commit with { Sequence = commitSequence })),
            [
                new FieldDelta("spec.config[retention.ms]", Json("1000"), null),
                new FieldDelta("spec.partitions", null, Json("6")),
            ],
            [new EffectData("alterTopicConfig", "set on topic orders: retention.ms=1000", RiskClass.DataLoss)],
            Json("""{"kind":"KafkaTopic","spec":{"partitions":6,"config":{"retention.ms":1000}}}""")
        );

    public static ImmutableArray<PlatformEvent> OneOfEach { get; } = Create("c1", Topic("orders"));

    public static JsonElement Json(string text) => JsonElement.Parse(text);

    private static ImmutableArray<PlatformEvent> Create(string id, ResourceKey topic) =>
        [
            new PlatformEvent.RevisionObserved(Commit, 12, ["orders.yaml:3:5: partitions: few"]),
            new PlatformEvent.RevisionRejected(Commit, ["orders.yaml:3:5: unknown field partitons"]),
            Requested(id, topic),
            new PlatformEvent.ChangeBlocked(
                id,
                ChangeOperation.Delete,
                topic,
                CauseData.Of(new Cause.FromDrift(Commit, ["kubectl"])),
                new BlockReason("DeletionProtected", "Remove the protection first."),
                []
            ),
            new PlatformEvent.ChangeUnblocked(topic, "DeletionProtected", Noon),
            new PlatformEvent.ChangeConfirmed(topic, "event-0123456789abcdef"),
            new PlatformEvent.ReconciliationSuspended(topic, ["gitopskafka-cli-suspend"], Noon),
            new PlatformEvent.ReconciliationResumed(topic, Noon),
            new PlatformEvent.ChangeStarted(id, topic, "worker-0", 1),
            new PlatformEvent.ChangeProgressed(id, topic, "restarted orders-brokers-1 (2 of 3)", 2, 3),
            new PlatformEvent.ChangeApplied(id, topic, ["set retention.ms"], 1200, false),
            new PlatformEvent.ChangeFailed(id, topic, "Unreachable", "No broker answered; it is tried again.", true, 2),
            new PlatformEvent.ChangeSuperseded(id, topic, 8),
            new PlatformEvent.ChangeUnchanged(id, topic),
            new PlatformEvent.DriftDetected(
                id,
                topic,
                Commit,
                ["kubectl-edit"],
                [new FieldDelta("spec.partitions", Json("6"), Json("12"))]
            ),
            new PlatformEvent.TopicRecreated(topic, "old-id", "new-id"),
            new PlatformEvent.WriteStarted(topic, "add-voter", "add voter 1001", "worker-0", Commit.Time),
            new PlatformEvent.WriteFinished(topic, "add-voter", "add voter 1001", Commit.Time, WriteResult.Applied),
            new PlatformEvent.DiskLost(topic, "orders-brokers-1", "data-0-orders-brokers-1", "uid-1", "uid-2"),
            new PlatformEvent.GapDetected(topic, "orders.v1", 2, 100, 1099, "Skipped", Commit.Time),
            new PlatformEvent.OperationDecided(
                topic,
                "streaming/a",
                1,
                "reset",
                "Succeeded",
                Commit.Time,
                null,
                null,
                []
            ),
            new PlatformEvent.GapAccepted(topic, "orders.v1", 2, 100, 1099, "gaps-0123456789"),
            new PlatformEvent.CheckpointStored(topic, 7, Commit.Time, "ab12", Commit.Sha),
            new PlatformEvent.DrillFinished(topic, Commit.Time, 7, 1000, 1500, null, null),
            new PlatformEvent.RestoreStarted(topic, "uid-1", 7, "ab12", 2, 1000),
            new PlatformEvent.RestoreFinished(
                topic,
                "uid-1",
                2,
                10,
                0,
                1500,
                false,
                "ForeignWrite",
                "Stop the client."
            ),
            new PlatformEvent.AdmissionReviewed("u-1", true, topic, "UPDATE", "ada", ["streaming"], false, []),
            new PlatformEvent.AdmissionReviewed(
                "u-2",
                false,
                topic,
                "DELETE",
                "bob",
                ["streaming", "dev"],
                true,
                ["KT-003"]
            ),
        ];
}
