namespace GitOpsKafka.Core.Policies;

/// <summary>
/// Compares the requirements that can block a change which deletes records. Those for users and schemas cannot. Pure.
/// </summary>
internal static class PolicyStrictness
{
    /// <summary>Returns the previous policies for which no new one is provably as strict.</summary>
    public static IEnumerable<Policy> FindWeakened(Resource previous, Resource desired) =>
        from old in AppliedPolicy.PoliciesOf(previous)
        where old.Action == PolicyAction.Deny
        where old.RequiredLabels is { Count: > 0 } || TopicsOf(old) is not null
        where !AppliedPolicy.PoliciesOf(desired).Any(policy => IsAsStrict(policy, old))
        select old;

    private static bool EnforcesScopeOf(Policy policy, Policy old) =>
        policy.Action == PolicyAction.Deny
        && (policy.Scope == PolicyScope.All || (old.Scope == policy.Scope && IsSubset(old.Tenants, policy.Tenants)));

    private static bool IsAsStrict(Policy policy, Policy old) =>
        EnforcesScopeOf(policy, old)
        && (old.AllowExceptions || !policy.AllowExceptions)
        && IsSubset<string>(old.RequiredLabels ?? [], policy.RequiredLabels ?? [])
        && (TopicsOf(old) is not { } topics || IsAsStrict(TopicsOf(policy) ?? new TopicPolicy(), topics));

    private static bool IsAsStrict(TopicPolicy policy, TopicPolicy old) =>
        (policy.Select is null || SelectionOf(policy) == SelectionOf(old))
        && (old.NamePattern is null || old.NamePattern == policy.NamePattern)
        && (policy.RequireBackup || !old.RequireBackup)
        && IsWithin("partitions", policy.Partitions, old.Partitions)
        && IsWithin("replicationFactor", policy.ReplicationFactor, old.ReplicationFactor)
        && old.Config?.All(entry => IsWithin(entry.Key, policy.Config?.GetValueOrDefault(entry.Key), entry.Value))
            != false
        && (
            old.StorageBudget is null
            || PolicyValues.ParseBytes(policy.StorageBudget?.Text) <= PolicyValues.ParseBytes(old.StorageBudget.Text)
        );

    private static bool IsWithin(string key, ValueRange? range, ValueRange? old) =>
        (PolicyValues.Parse(key, old?.Min?.Text) is not { } min || PolicyValues.Parse(key, range?.Min?.Text) >= min)
        && (PolicyValues.Parse(key, old?.Max?.Text) is not { } max || PolicyValues.Parse(key, range?.Max?.Text) <= max)
        && IsSubset(range?.Values, old?.Values);

    /// <summary>A list that is null stands for all values.</summary>
    private static bool IsSubset<T>(IReadOnlyList<T>? part, IReadOnlyList<T>? whole) =>
        whole is null || part?.Except(whole).Any() == false;

    private static TopicPolicy? TopicsOf(Policy policy) => (policy as ClusterPolicy)?.Topics;

    private static string SelectionOf(TopicPolicy policy) =>
        JsonSerializer.Serialize(policy.Select, ResourceJson.Options);
}
