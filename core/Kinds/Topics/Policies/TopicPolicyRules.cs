using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics.Rules;
using GitOpsKafka.Core.Policies;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Topics.Policies;

/// <summary>PO-03 to PO-05, PO-07 and PO-08: checks topics against the policies of their cluster.</summary>
internal static class TopicPolicyRules
{
    private const int MaxListedTopics = 5;

    public static IEnumerable<Rule> All { get; } =
    [
        PolicyRule.ForNames<KafkaTopic>(
            (topic, policy) => For(topic, policy)?.NamePattern,
            topic => (TopicNameRules.NamePath(topic), topic.TopicName)
        ),
        PolicyRule.For<KafkaTopic>(
            PolicyRule.Size,
            "The partitions and the replication factor are within the ranges of each policy",
            "Partitions cannot be removed, and too few replicas can lose records.",
            (topic, policy, _) => CheckSize(topic, policy)
        ),
        PolicyRule.For<KafkaTopic>(
            PolicyRule.Config,
            "The effective topic configuration is within the ranges of each policy",
            "A topic could otherwise keep its records forever, or weaken their durability.",
            (topic, policy, _) => CheckConfig(topic, policy)
        ),
        PolicyRule.For<KafkaTopic>(
            PolicyRule.Budget,
            "A topic has a limited size that fits each storage budget",
            "One team could otherwise fill the disks that all teams share.",
            CheckBudget
        ),
        Rule.State<Resource>(
                PolicyRule.BudgetTotal,
                Severity.Deny,
                "The topics of a commit fit each storage budget together",
                "No topic could be added. A budget that the existing topics exceed only causes a warning.",
                CheckTotals
            )
            .For(KafkaCluster.KindName, ExternalKafkaCluster.KindName),
    ];

    /// <summary>Returns the requirements of a policy for a topic, or null if it has none for that topic.</summary>
    public static TopicPolicy? For(KafkaTopic topic, AppliedPolicy policy) =>
        policy.Topics is { } topics && Selects(topics, topic) ? topics : null;

    public static bool Selects(TopicPolicy policy, KafkaTopic topic) =>
        policy.Select is not { Include: not null, Exclude: not null } selection
        || selection.Include.Concat(selection.Exclude).Contains(null)
        || selection.Matches(topic.TopicName);

    /// <summary>The message omits the usage of a shared budget, which would reveal the topics of other teams.</summary>
    public static Finding ExceedsBudget(Int128 bytes, ExceededBudget exceeded)
    {
        var left = exceeded.Budget.IsPerTenant ? $"the remaining {PrintBytes(exceeded.LeftBytes)}" : "what is left";
        return Finding.Forbidden(
            Settings.Path("retention.bytes"),
            $"the topic reserves {PrintBytes(bytes)}, which exceeds {left} of the storage budget of "
                + $"{exceeded.Budget.Policy.Topics!.StorageBudget}; lower retention.bytes, segment.bytes or the "
                + "partitions, or shrink another topic"
        );
    }

    private static string PrintBytes(Int128 bytes) => Print.Bytes(long.CreateSaturating(bytes));

    private static IEnumerable<Finding> CheckSize(KafkaTopic topic, AppliedPolicy policy)
    {
        if (policy.Topics is { Partitions: null, ReplicationFactor: null } || For(topic, policy) is not { } topics)
            return [];

        var effective = new EffectiveTopic(topic, policy.Owner);
        return Check("partitions", topics.Partitions, effective.Partitions, topic.Spec.Partitions)
            .Concat(
                Check(
                    "replicationFactor",
                    topics.ReplicationFactor,
                    effective.ReplicationFactor,
                    topic.Spec.ReplicationFactor
                )
            );

        static IEnumerable<Finding> Check(string field, ValueRange? range, long? value, int? declared)
        {
            var text = value?.ToString(CultureInfo.InvariantCulture);
            return CheckValue(FieldPath.Spec.Field(field), "", range, text, declared is not null);
        }
    }

    private static IEnumerable<Finding> CheckConfig(KafkaTopic topic, AppliedPolicy policy)
    {
        if (policy.Topics?.Config is not { } ranges || For(topic, policy) is null)
            return [];

        var effective = new EffectiveTopic(topic, policy.Owner);
        return ranges.SelectMany(entry =>
            CheckValue(
                Settings.Path(entry.Key),
                entry.Key,
                entry.Value,
                effective.Config(entry.Key),
                topic.Settings().IsSet(entry.Key)
            )
        );
    }

    /// <param name="key">The configuration key; empty for a field.</param>
    private static IEnumerable<Finding> CheckValue(
        FieldPath path,
        string key,
        ValueRange? range,
        string? value,
        bool isDeclared
    )
    {
        if (range is null)
            return [];
        if (value is null)
            return [Finding.Required(path, "must be set, because the cluster's default is unknown")];
        if (PolicyValues.FindRequirement(range, key, value) is not { } requirement)
            return [];

        var found = key.Length == 0 ? value : Print.Value(value);
        return isDeclared
            ? [Finding.Invalid(path, found, $"must be {requirement}")]
            : [Finding.Required(path, $"must be {requirement}, but the cluster's default is {found}")];
    }

    private static IEnumerable<Finding> CheckBudget(KafkaTopic topic, AppliedPolicy policy, RuleInput input)
    {
        if (policy.Topics?.StorageBudget is null || For(topic, policy) is null)
            yield break;

        var effective = new EffectiveTopic(topic, policy.Owner);
        var status = (input.Old as KafkaTopic)?.Status ?? topic.Status;
        if (effective.ReservedBytes(status) is not { } bytes)
        {
            foreach (var (path, remedy) in effective.FindUnlimitedFields(status))
            {
                yield return Finding
                    .Required(path, $"a storage budget needs a limited size; {remedy}")
                    .WithHiddenValue($"{topic.Spec.Partitions}/{topic.Spec.ReplicationFactor}");
            }
        }
        // Adding up the topics once for each topic of a commit or a plan would take quadratic time.
        else if (
            input is { IsFromGit: false, IsPlanned: false }
            && !ReferenceEquals(input.Old, topic)
            && StorageBudgets.Of(policy.Owner) is { } budgets
            && StorageUsage
                .FindExceededByRequest(topic, status, budgets, input)
                .Find(found => ReferenceEquals(found.Budget.Policy.Policy, policy.Policy))
                is { } exceeded
        )
            yield return ExceedsBudget(bytes, exceeded);
    }

    private static IEnumerable<Finding> CheckTotals(Resource cluster, RuleInput input)
    {
        if (StorageBudgets.Of(cluster) is not { } budgets)
            yield break;

        var usage = StorageUsage.Of(budgets, input.Related, input.Time);
        var committed = input.Committed is null ? null : StorageUsage.Of(budgets, input.Committed, input.Time);
        foreach (var (budget, tenant) in usage.FindExceeded())
        {
            // An excess of the live topics does not excuse a commit that increases it.
            if (committed?.ReservedOf(budget, tenant) > usage.ReservedOf(budget, tenant))
                continue;
            var topics = tenant?.Namespaces is [var name, ..] ? $"the topics of tenant {name}" : "the topics";
            var finding = Finding.Invalid(
                FieldPath.Spec.Field("policies").Index(budget.Position).Field("topics").Field("storageBudget"),
                Print.Value(budget.Policy.Topics!.StorageBudget!.Text),
                $"is less than {topics} reserve; lower their retention.bytes, or raise the budget"
            );
            yield return budget.Policy.Attribute(finding, isWaived: !input.IsFromGit);

            // The amounts are in a separate warning, so that an existing violation stays the same when they change.
            if (input.IsFromGit)
            {
                var largest = usage
                    .ListClaims(budget, tenant, input.Related)
                    .Take(MaxListedTopics)
                    .Select(claim => $"{claim.TopicName} ({PrintBytes(claim.Bytes)})");
                var total = PrintBytes(usage.ReservedOf(budget, tenant));
                var remark = $"{topics} reserve {total}, and the largest are {string.Join(", ", largest)}";
                yield return Finding.Remark(finding.Path, remark).AsWarning();
            }
        }
    }
}
