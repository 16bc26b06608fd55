using System.Numerics;
using System.Runtime.CompilerServices;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds.Topics.Policies;

/// <summary>Adds up what topics reserve of the storage budgets of one cluster. Not thread-safe.</summary>
/// <param name="time">The time at which an exception must be valid to exempt its topic; null for any.</param>
public sealed class StorageUsage(StorageBudgets budgets, DateTimeOffset? time)
{
    private static readonly ConditionalWeakTable<RuleInput, List<ExceededBudget>> ByRequest = [];

    /// <summary>One row for each budget, with a column for each tenant and a first one for a shared total.</summary>
    private readonly Int128[,] _reserved = new Int128[budgets.All.Length, budgets.Tenants.Length + 1];

    /// <summary>What the checked topic reserves already, under this or a previous resource name.</summary>
    private StorageClaim? _previous;

    /// <summary>Returns why a worker must not apply a topic, or null if it fits the budgets.</summary>
    /// <param name="live">The topic's live resource, as the API server has just confirmed it; null if none.</param>
    /// <param name="others">Live resources that include every earlier write that reserved storage.</param>
    /// <param name="findAccepted">Returns the version of a live topic that a worker has accepted, or null.</param>
    public static BlockReason? CheckWrite(
        KafkaTopic topic,
        KafkaTopic? live,
        StorageBudgets budgets,
        IRelatedResources others,
        Func<KafkaTopic, KafkaTopic?> findAccepted,
        DateTimeOffset time
    )
    {
        var usage = new StorageUsage(budgets, time);
        var topics = budgets
            .TopicsIn(others)
            .Where(other =>
                other.Metadata.Name != topic.Metadata.Name || other.Metadata.Namespace != topic.Metadata.Namespace
            );
        usage.AddAll((live is null ? topics : topics.Append(live)).Select(ClaimOf), topic.TopicName);
        return usage.Check(budgets.ClaimOf(topic, live?.Status), usage._previous);

        // The previous claim for the same topic allows it to exceed a budget, so an annotation does not prove it.
        StorageClaim? ClaimOf(KafkaTopic other)
        {
            var claim = budgets.AppliedClaimOf(other);
            if (claim?.TopicName != topic.TopicName)
                return claim;
            return findAccepted(other) is { } accepted && budgets.Declares(accepted, topic.TopicName)
                ? budgets.ClaimOf(accepted, other.Status)
                : null;
        }
    }

    /// <summary>Returns the usage of a cluster's topics, as their manifests declare it.</summary>
    public static StorageUsage Of(StorageBudgets budgets, IRelatedResources related, DateTimeOffset? time)
    {
        var usage = new StorageUsage(budgets, time);
        usage.AddAll(budgets.TopicsIn(related).Select(budgets.DeclaredClaimOf), exceptTopic: null);
        return usage;
    }

    /// <summary>Returns the bytes that count toward a budget for one tenant, or for all if they share it.</summary>
    public Int128 ReservedOf(StorageBudget budget, Tenant? tenant)
    {
        var position = tenant is null ? -1 : budgets.Tenants.IndexOf(tenant, 0, ReferenceEqualityComparer.Instance);
        return _reserved[budgets.All.IndexOf(budget), budget.IsPerTenant ? position + 1 : 0];
    }

    /// <summary>Returns the claims in <see cref="ReservedOf"/>, largest first.</summary>
    internal IEnumerable<StorageClaim> ListClaims(StorageBudget budget, Tenant? tenant, IRelatedResources related)
    {
        var index = budgets.All.IndexOf(budget);
        return from claim in budgets.TopicsIn(related).Select(budgets.DeclaredClaimOf)
            where claim?.Counts(index) == true && !IsExempt(claim, index)
            where tenant is null || (claim.Tenant >= 0 && ReferenceEquals(budgets.Tenants[claim.Tenant], tenant))
            orderby claim.Bytes descending
            select claim;
    }

    /// <summary>Returns the budgets beyond which a request grows a topic. All policies share one result.</summary>
    internal static List<ExceededBudget> FindExceededByRequest(
        KafkaTopic topic,
        KafkaTopicStatus? status,
        StorageBudgets budgets,
        RuleInput input
    ) => ByRequest.GetValue(input, _ =>
        {
            if (budgets.ClaimOf(topic, status) is not { } claim)
                return [];
            var usage = input.Related is LiveRelatedResources live
                ? LiveReservations.UsageOf(budgets, live, input.Time)
                : Of(budgets, input.Related, input.Time);
            usage.Exclude(topic.TopicName, input.Related);
            return [.. usage.FindExceededBy(claim, usage._previous)];
        });

    /// <param name="current">Must have the same fingerprint as the budgets of this usage.</param>
    internal StorageUsage CopyFor(StorageBudgets current, DateTimeOffset? time)
    {
        var copy = new StorageUsage(current, time);
        Array.Copy(_reserved, copy._reserved, _reserved.Length);
        return copy;
    }

    /// <param name="sign">1 to add the claim, or -1 to remove it.</param>
    internal void Add(StorageClaim? claim, int sign = 1)
    {
        for (var remaining = claim?.Budgets ?? 0; remaining != 0; remaining &= remaining - 1)
        {
            var index = BitOperations.TrailingZeroCount(remaining);
            if (!IsExempt(claim!, index))
                _reserved[index, ColumnOf(claim!, index)] += sign > 0 ? claim!.Bytes : -claim!.Bytes;
        }
    }

    /// <summary>
    /// Returns why a claim that is not in the sum must not replace the previous one, or null if it may.
    /// </summary>
    internal BlockReason? Check(StorageClaim? claim, StorageClaim? previous) =>
        PolicyChecks.ToBlock(
            from exceeded in FindExceededBy(claim, previous)
            let finding = exceeded.Budget.Policy.Attribute(TopicPolicyRules.ExceedsBudget(claim!.Bytes, exceeded))
            select new Violation(
                PolicyRule.Budget,
                finding.Severity ?? Severity.Deny,
                finding.Path,
                finding.Type,
                finding.Found,
                finding.Detail
            )
        );

    /// <summary>Returns whether another claim counts toward a budget that denies a claim.</summary>
    internal bool IsInExceededBudget(StorageClaim other, StorageClaim claim, StorageClaim? previous) =>
        FindExceededBy(claim, previous)
            .Where(exceeded => exceeded.Budget.IsEnforced)
            .Select(exceeded => budgets.All.IndexOf(exceeded.Budget))
            .Any(index => other.Counts(index) && !IsExempt(other, index));

    /// <summary>Returns the budgets that the sum exceeds, each with its tenant unless it is shared.</summary>
    internal IEnumerable<(StorageBudget Budget, Tenant? Tenant)> FindExceeded() =>
        from entry in budgets.All.Index()
        from column in Enumerable.Range(0, budgets.Tenants.Length + 1)
        where _reserved[entry.Index, column] > entry.Item.Bytes
        select (entry.Item, column == 0 ? null : budgets.Tenants[column - 1]);

    /// <summary>Removes the claims for a topic from the sum, because that topic is checked afterward.</summary>
    private void Exclude(string topicName, IRelatedResources related)
    {
        var claims = related
            .TopicsCollidingWith(budgets.Cluster.Key, topicName)
            .Where(other => other.TopicName == topicName)
            .Select(budgets.DeclaredClaimOf)
            .OfType<StorageClaim>()
            .ToList();
        foreach (var claim in claims)
            Add(claim, sign: -1);
        _previous = claims.MaxBy(claim => claim.Bytes);
    }

    /// <param name="exceptTopic">The name of the topic that is checked afterward; null for none.</param>
    private void AddAll(IEnumerable<StorageClaim?> claims, string? exceptTopic)
    {
        foreach (var claim in claims)
        {
            if (claim is null)
                continue;
            if (claim.TopicName != exceptTopic)
                Add(claim);
            else if (_previous is null || claim.Bytes > _previous.Bytes)
                _previous = claim;
        }
    }

    /// <summary>A topic that does not grow is always allowed, so that a team above its budget can still work.</summary>
    private IEnumerable<ExceededBudget> FindExceededBy(StorageClaim? claim, StorageClaim? previous) =>
        from entry in budgets.All.Index()
        where claim?.Counts(entry.Index) == true && !IsExempt(claim, entry.Index)
        where previous?.Counts(entry.Index) != true || claim!.Bytes > previous.Bytes
        let left = entry.Item.Bytes - _reserved[entry.Index, ColumnOf(claim!, entry.Index)]
        where claim!.Bytes > left
        select new ExceededBudget(entry.Item, Int128.Max(left, 0));

    private bool IsExempt(StorageClaim claim, int budget) =>
        claim.Exception is { } exception
        && budgets.All[budget].Policy.Policy.AllowExceptions
        && !SeverityPolicy.HasExpired(exception, time);

    private int ColumnOf(StorageClaim claim, int budget) => budgets.All[budget].IsPerTenant ? claim.Tenant + 1 : 0;
}
