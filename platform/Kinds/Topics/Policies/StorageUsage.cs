using System.Numerics;
using System.Runtime.CompilerServices;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Policies;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Kinds.Topics.Policies;

/// <summary>Adds up what topics reserve of the storage budgets of one cluster. Not thread-safe.</summary>
/// <param name="time">The time at which an exception must be valid to exempt its topic; null for any.</param>
public sealed class StorageUsage(StorageBudgets budgets, DateTimeOffset? time)
{
    private static readonly ConditionalWeakTable<RuleInput, StorageUsage> ByRequest = [];

    /// <summary>One row for each budget, with a column for each tenant and a first one for a shared total.</summary>
    private readonly Int128[,] _reserved = new Int128[budgets.All.Length, budgets.Tenants.Length + 1];

    /// <summary>What the checked topic reserves already, under this or a previous resource name.</summary>
    private StorageClaim? _previous;

    /// <summary>Returns why a worker must not apply a topic, or null if it fits the budgets.</summary>
    /// <param name="live">The topic's live resource, as the API server has just confirmed it; null if none.</param>
    /// <param name="others">Live resources that include every earlier write that reserved storage.</param>
    public static BlockReason? CheckWrite(
        KafkaTopic topic,
        KafkaTopic? live,
        StorageBudgets budgets,
        IRelatedResources others,
        DateTimeOffset time
    )
    {
        var usage = new StorageUsage(budgets, time);
        var topics = budgets
            .TopicsIn(others)
            .Where(other =>
                other.Metadata.Name != topic.Metadata.Name || other.Metadata.Namespace != topic.Metadata.Namespace
            );
        usage.AddAll((live is null ? topics : topics.Append(live)).Select(budgets.AppliedClaimOf), topic.TopicName);
        return usage.Check(budgets.ClaimOf(topic, live?.Status), usage._previous);
    }

    /// <summary>Returns the usage of a cluster's topics, as their manifests declare it.</summary>
    public static StorageUsage Of(StorageBudgets budgets, IRelatedResources related, DateTimeOffset time)
    {
        var usage = new StorageUsage(budgets, time);
        usage.AddDeclared(budgets.TopicsIn(related), exceptTopic: null);
        return usage;
    }

    /// <summary>Returns the bytes that count toward a budget for one tenant, or for all if they share it.</summary>
    public Int128 ReservedOf(StorageBudget budget, Tenant? tenant)
    {
        var position = tenant is null ? -1 : budgets.Tenants.IndexOf(tenant, 0, ReferenceEqualityComparer.Instance);
        return _reserved[budgets.All.IndexOf(budget), budget.IsPerTenant ? position + 1 : 0];
    }

    /// <summary>Returns the usage of the other topics, which all policies of one validation share.</summary>
    internal static StorageUsage OfRequest(KafkaTopic topic, StorageBudgets budgets, RuleInput input) =>
        ByRequest.GetValue(input, _ =>
        {
            var usage = new StorageUsage(budgets, input.Time);
            usage.AddDeclared(budgets.TopicsIn(input.Related), topic.TopicName);
            return usage;
        });

    /// <param name="exceptTopic">The name of the topic that is checked afterward; null for none.</param>
    internal void AddDeclared(IEnumerable<KafkaTopic> topics, string? exceptTopic) =>
        AddAll(topics.Select(budgets.DeclaredClaimOf), exceptTopic);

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

    /// <summary>Returns whether a topic that was left out of the sum grows beyond the budget of a policy.</summary>
    internal bool IsExceededBy(KafkaTopic topic, KafkaTopicStatus? status, Policy policy) =>
        FindExceededBy(budgets.ClaimOf(topic, status), _previous)
            .Any(budget => ReferenceEquals(budget.Policy.Policy, policy));

    /// <summary>Returns why a claim that is not in the sum must not replace the previous one, or null if it may.</summary>
    internal BlockReason? Check(StorageClaim? claim, StorageClaim? previous) =>
        PolicyChecks.ToBlock(
            from budget in FindExceededBy(claim, previous)
            let finding = budget.Policy.Attribute(TopicPolicyRules.ExceedsBudget(claim!.Bytes, budget.Policy.Topics!))
            select new Violation(
                PolicyRule.Budget,
                finding.Severity ?? Severity.Deny,
                finding.Path,
                finding.Type,
                finding.Found,
                finding.Detail
            )
        );

    /// <summary>Returns the budgets that the sum exceeds, each with its tenant unless it is shared.</summary>
    internal IEnumerable<(StorageBudget Budget, Tenant? Tenant)> FindExceeded() =>
        from entry in budgets.All.Index()
        from column in Enumerable.Range(0, budgets.Tenants.Length + 1)
        where _reserved[entry.Index, column] > entry.Item.Bytes
        select (entry.Item, column == 0 ? null : budgets.Tenants[column - 1]);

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
    private IEnumerable<StorageBudget> FindExceededBy(StorageClaim? claim, StorageClaim? previous) =>
        from entry in budgets.All.Index()
        where claim?.Counts(entry.Index) == true && !IsExempt(claim, entry.Index)
        where previous?.Counts(entry.Index) != true || claim!.Bytes > previous.Bytes
        where _reserved[entry.Index, ColumnOf(claim!, entry.Index)] + claim!.Bytes > entry.Item.Bytes
        select entry.Item;

    private bool IsExempt(StorageClaim claim, int budget) =>
        claim.Exception is { } exception
        && budgets.All[budget].Policy.Policy.AllowExceptions
        && !SeverityPolicy.HasExpired(exception, time);

    private int ColumnOf(StorageClaim claim, int budget) => budgets.All[budget].IsPerTenant ? claim.Tenant + 1 : 0;
}
