using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Groups;

/// <summary>
/// The overrides of the declared groups of one cluster. A group that is missing is unknown. Immutable.
/// </summary>
public sealed record GroupConfigsView(ImmutableDictionary<string, ImmutableSortedDictionary<string, string>> Groups);

/// <summary>Plans one group: the KafkaGroup resource, its configuration and its offset reset. Pure.</summary>
public static class GroupPlanning
{
    /// <summary>Returns the keys that a group declares, and those that it has set before.</summary>
    public static ImmutableSortedSet<string> ManagedKeysOf(KafkaGroup group, KubeObject? live) =>
        ImmutableSortedSet.CreateRange(
            StringComparer.Ordinal,
            group.Spec.Config.Keys.Concat(GroupStatus.Read(live)?.ConfigKeys ?? [])
        );

    internal static ImmutableSortedDictionary<string, string>? ViewOf(KafkaGroup group, ObservedState observed) =>
        observed
            .ViewsOf<GroupConfigsView>()
            .GetValueOrDefault(group.ClusterKey)
            ?.Groups.GetValueOrDefault(group.GroupId);

    internal static Change? Plan(ResourceDifference difference, KafkaGroup group, ObservedState observed)
    {
        var policy = ServerPolicy.Of(group.ClusterKey, observed);
        var view = ViewOf(group, observed);
        var changes = FindChanges(group, difference, view);
        List<Effect> effects = changes.IsEmpty ? [] : [new GroupEffect.ConfigureGroup(group.GroupId, changes)];
        if (GroupResets.IsPending(group, difference.Live, observed))
            effects.Add(new GroupEffect.ResetGroupOffsets(group.GroupId, group.Spec.OffsetReset!));

        var deltas = view is null
            ? []
            : changes.Select(change =>
                Comparison.Delta($"kafka.config[{change.Key}]", view.GetValueOrDefault(change.Key), change.Value)
            );
        var stall =
            difference.Live?.FindTrueCondition("Stalled")?.Reason is var reason && GroupStatus.IsResultOfReset(reason)
                ? reason
                : null;

        // The status is settled again only when Kafka responds, which the view of any group shows.
        var responds = observed.ViewsOf<GroupConfigsView>().ContainsKey(group.ClusterKey);
        return policy.Plan(
            difference,
            new Comparison([.. effects], [.. deltas])
            {
                Exclusion = policy.CheckOwnership(group),
                AccurateStall = stall,
                IsStatusOutdated = responds && (stall is null ? difference.HasOutdatedStatus : difference.IsUnsettled),
            }
        );
    }

    /// <summary>Removes the configuration that the resource has set. Offsets are never deleted.</summary>
    internal static Effect PlanDeletion(KafkaGroup group, ObservedState observed)
    {
        if (group.Status?.ConfigKeys is not { Count: > 0 } keys)
            return new Effect.LeaveInKafka("the resource has set no configuration, and offsets are never deleted");
        if (ServerPolicy.KeepsObjectOf(group, observed))
            return KeepConfig;
        return new GroupEffect.ConfigureGroup(
            group.GroupId,
            keys.Distinct().ToImmutableSortedDictionary(key => key, string? (_) => null, StringComparer.Ordinal)
        );
    }

    /// <summary>The effect of a deletion that an external cluster does not allow.</summary>
    public static Effect KeepConfig { get; } =
        new Effect.LeaveInKafka("the external cluster does not allow the deletion");

    /// <summary>Without a view, a new manifest is compared with the previous one.</summary>
    private static ImmutableSortedDictionary<string, string?> FindChanges(
        KafkaGroup group,
        ResourceDifference difference,
        IReadOnlyDictionary<string, string>? view
    )
    {
        var previous =
            difference.IsManifestApplied ? group
            : difference.Previous is { } live ? LiveRelatedResources.Read(live) as KafkaGroup
            : null;
        var actual = view ?? SettingComparison.ConfigOf(previous?.Spec.Config ?? new Dictionary<string, ConfigValue>());
        return ManagedKeysOf(group, difference.Live)
            .Where(key => !AreEqual(DesiredValue(key), actual.GetValueOrDefault(key)))
            .ToImmutableSortedDictionary(key => key, DesiredValue, StringComparer.Ordinal);

        string? DesiredValue(string key) => group.Spec.Config.GetValueOrDefault(key)?.Text;
    }

    /// <summary>Kafka reports parsed values, such as true for TRUE and 5 for 05.</summary>
    private static bool AreEqual(string? desired, string? actual) =>
        long.TryParse(desired, CultureInfo.InvariantCulture, out var number)
        && long.TryParse(actual, CultureInfo.InvariantCulture, out var other)
            ? number == other
            : string.Equals(desired?.Trim(), actual?.Trim(), StringComparison.OrdinalIgnoreCase);
}
