using GitOpsKafka.Core.Kinds.Connectors;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>Computes the status of a KafkaMirror. Each method updates one part and keeps the others. Pure.</summary>
public static class MirrorStatus
{
    private const string MirrorReady = nameof(MirrorReady);
    private const int MaxTopics = 20;
    private const int MaxGroups = 100;
    private const int MaxGaps = 100;

    /// <summary>Returns the status of a live resource, or an empty status if there is none.</summary>
    public static KafkaMirrorStatus Read(KubeObject? live) =>
        (live is null ? null : ResourceJson.TryRead<KafkaMirror>(live.Json)?.Status) ?? new KafkaMirrorStatus();

    public static KafkaMirrorStatus WithHealth(
        this KafkaMirrorStatus status,
        KubeObject live,
        Health health,
        DateTimeOffset now
    ) =>
        status with
        {
            ObservedGeneration = live.Generation,
            Conditions =
            [
                .. Conditions.Next(status.Conditions, health, live.Generation, now),
                .. status.Conditions.Where(condition => MirrorChecks.Types.Contains(condition.Type)),
            ],
            Commit = live.Annotation(MetadataKeys.Commit),
        };

    /// <summary>Reports connectors that have the desired configuration in Kafka Connect.</summary>
    /// <param name="restarts">The number of consecutive restarts after a failure.</param>
    /// <param name="isRestarted">Whether a failed connector was restarted after the views were read.</param>
    public static KafkaMirrorStatus WithConnectors(
        this KafkaMirrorStatus status,
        KubeObject live,
        ImmutableSortedDictionary<string, ConnectorView> views,
        int restarts,
        bool isRestarted,
        DateTimeOffset now
    )
    {
        var names = MirrorConnectors.NamesOf(live.Key.Name);
        var health = HealthOf(status, names, views, isRestarted);
        return status.WithHealth(live, health, now) with
        {
            State = views[names[0]].State,
            Connectors =
            [
                .. names.Select(name => new MirrorConnectorStatus
                {
                    Name = name,
                    State = views[name].State,
                    Tasks = views[name].Tasks,
                }),
            ],
            Restarts = restarts,
        };
    }

    /// <summary>
    /// Reports that Kafka Connect does not respond. The conditions of a pending or rejected change are kept, because
    /// the reconciler decides from them what to request.
    /// </summary>
    public static KafkaMirrorStatus WithOutage(
        this KafkaMirrorStatus status,
        KubeObject live,
        string cause,
        DateTimeOffset now
    )
    {
        var reportsOnlyState =
            status.ObservedGeneration == live.Generation
            && status.Conditions.FirstOrDefault(condition => condition.Type == "Ready")?.Reason
                is MirrorReady
                    or ReconcileProgress.TasksNotReady
                    or ConnectorOutages.ConnectUnreachable;
        var next = reportsOnlyState ? status.WithHealth(live, ConnectorOutages.HealthOf(cause), now) : status;
        return next with
        {
            State = status.State is null ? null : ConnectorOutages.UnknownState,
            Connectors =
            [
                .. status.Connectors.Select(connector =>
                    connector with
                    {
                        State = ConnectorOutages.UnknownState,
                        Tasks = [],
                    }
                ),
            ],
        };
    }

    /// <summary>Reports the gaps that have not been accepted. <see cref="WithProgress"/> must follow.</summary>
    public static KafkaMirrorStatus WithGaps(this KafkaMirrorStatus status, IReadOnlyList<MirrorGap> gaps) =>
        status with
        {
            GapCount = gaps.Count == 0 ? null : gaps.Count,
            Gaps = [.. gaps.OrderBy(gap => gap.Reason).Take(MaxGaps)],
            GapsId = MirrorGaps.IdOf(gaps),
        };

    /// <summary>Reports the lag and the groups. Unknown progress removes the figures, which would be stale.</summary>
    /// <param name="doubt">Why the gaps in the status may be incomplete. Null if they are complete.</param>
    public static KafkaMirrorStatus WithProgress(
        this KafkaMirrorStatus status,
        KubeObject live,
        Observed<MirrorProgress> observed,
        DateTimeOffset now,
        string? doubt = null
    )
    {
        if (observed is not Observed<MirrorProgress>.Known { Value: var progress })
        {
            var unknown = MirrorChecks.Unknown(((Observed<MirrorProgress>.Unknown)observed).Reason);
            return status.WithChecks(live, unknown, doubt, now) with { Lag = null, Topics = [], Groups = [] };
        }

        DateTimeOffset? waitingSince = null;
        if (MirrorChecks.HasBacklog(progress))
        {
            waitingSince = progress.Position == status.Position ? status.WaitingSince : null;
            waitingSince ??= DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds());
        }

        var spec = ResourceJson.Read<KafkaMirror>(live.Json).Spec;
        var checks = MirrorChecks.Of(progress, now - (waitingSince ?? now), spec);
        return status.WithChecks(live, checks, doubt ?? progress.Doubt, now) with
        {
            CheckedAt = DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds() / 60 * 60),
            Lag = progress.Lag,
            Position = progress.Position,
            WaitingSince = waitingSince,
            Topics = [.. progress.Topics.Take(MaxTopics)],
            Groups = [.. progress.Groups.Take(MaxGroups)],
        };
    }

    /// <summary>Replaces the conditions of the checks. The condition of a blocked change has its own writer.</summary>
    private static KafkaMirrorStatus WithChecks(
        this KafkaMirrorStatus status,
        KubeObject live,
        ImmutableArray<CheckResult> results,
        string? doubt,
        DateTimeOffset now
    ) =>
        status with
        {
            Conditions =
            [
                .. status.Conditions.Where(condition =>
                    !MirrorChecks.Types.Contains(condition.Type) && condition.Type != ReportedBlock.ConditionType
                ),
                .. Conditions.Next(
                    status.Conditions,
                    MirrorChecks.WithGaps(results, status, doubt),
                    MirrorChecks.Types,
                    live.Generation,
                    now
                ),
            ],
        };

    private static string RemedyFor(string? failure) =>
        failure?.Contains("InvalidTimestampException", StringComparison.Ordinal) == true
            ? "; raise message.timestamp.after.max.ms of the topic in the target, or message.timestamp.before.max.ms "
                + "if the record is too old"
            : "";

    private static Health HealthOf(
        KafkaMirrorStatus status,
        ImmutableArray<string> names,
        ImmutableSortedDictionary<string, ConnectorView> views,
        bool isRestarted
    )
    {
        if (status.ConnectionError is { } error)
            return new Health.Retrying(ReconcileProgress.ConnectionNotReady, error);
        foreach (var name in names.OrderBy(name => views[name].Failure is null))
        {
            var health = isRestarted
                ? ConnectorStatus.HealthAfterRestart(views[name])
                : ConnectorStatus.HealthOf(views[name], willRestart: true);
            if (health is not Health.Ready)
                return health with { Message = $"{name}: {health.Message}{RemedyFor(views[name].Failure)}" };
        }

        return new Health.Ready(MirrorReady, $"both connectors are {views[names[0]].State.ToLowerInvariant()}");
    }
}
