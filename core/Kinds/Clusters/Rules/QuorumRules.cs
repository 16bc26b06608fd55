using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules;

/// <summary>KC-001, KC-002, KC-003, KC-005, KC-007 and KC-008: the voters of the metadata quorum.</summary>
internal static class QuorumRules
{
    private const string MustBeOdd = "must be odd (1, 3, 5): ";
    private const string TwoVotersDetail = "two voters tolerate no failure";
    private const string SplitDetail = "can be added only if both the controllers and the brokers have storage";
    private const string MergeDetail =
        "cannot be removed, because no broker is a voter; create a new cluster and move the data";
    private const string MinQuorumDetail =
        "without persistent storage, a quorum can be scaled only if it has at least three voters before and after";
    private const string CombinedRolesDetail =
        "without persistent storage, combined nodes can be scaled only if there are at least three before and after";
    private const string SameSizeExpression =
        "!has(self.spec.controllers) || !has(oldSelf.spec.controllers) || self.spec.controllers.replicas == "
        + "oldSelf.spec.controllers.replicas";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
                "KC-001",
                Severity.Deny,
                "The number of voters is odd",
                "An even number of voters tolerates no more failures than the next lower odd number. Two voters "
                    + "tolerate no failure. Without a profile, other even numbers cause only a warning.",
                CheckOddVoters
            )
            .InPolicy(
                NodeGroup.VoterConstraints(
                    "replicas",
                    nodes => $"{nodes}.replicas != 2",
                    FieldErrorType.Invalid,
                    $"{MustBeOdd}{TwoVotersDetail}"
                )
            ),
        Rule.State<KafkaCluster>(
                "KC-002",
                Severity.Warn,
                "A role with persistent storage has more than one node",
                "With a single node, the loss of its volume loses all records or the cluster metadata.",
                CheckSingleNode
            )
            .ConcerningRestarts(),
        Rule.State<KafkaCluster>(
                "KC-003",
                Severity.Deny,
                "Each role has at least one node",
                "A cluster cannot start without brokers, "
                    + "or without the controllers or ZooKeeper servers that hold its metadata.",
                CheckHasNodes
            )
            .InSchema([
                new CelConstraint(
                    "spec.brokers.replicas",
                    "self.brokers.replicas >= 1 || has(self.brokerPools) && self.brokerPools.exists(p, p.replicas > 0)",
                    FieldErrorType.Required,
                    AtLeastOne("broker")
                )
                {
                    Scope = "spec",
                    MayHaveFailed = "self.brokers.replicas < 1",
                },
                .. NodeGroup
                    .RolePaths.Skip(1)
                    .Select(role => new CelConstraint(
                        $"{role.Path}.replicas",
                        "self >= 1",
                        FieldErrorType.Required,
                        AtLeastOne(role.Noun)
                    )),
            ]),
        Rule.State<KafkaCluster>(
                "KC-005",
                Severity.Warn,
                "Combined roles are limited to three nodes and not used in production",
                "Broker load slows down the quorum, and every broker restart also restarts a voter.",
                CheckCombinedRoles
            )
            .ConcerningRestarts(),
        Rule.ForbidChange<KafkaCluster>(
            "KC-007",
            "A static quorum cannot be scaled",
            "With kraft.version 0, each node's configuration lists the voters. "
                + "Nodes with different lists could elect two leaders.",
            (old, cluster) =>
                old.Status?.QuorumVersion == 0
                && (old.Spec.Controllers, cluster.Spec.Controllers) is ({ } before, { } after)
                && before.Replicas != after.Replicas,
            new CelConstraint(
                "spec.controllers.replicas",
                $"{SameSizeExpression} || !has(oldSelf.status) || !has(oldSelf.status.quorumVersion) || "
                    + "oldSelf.status.quorumVersion != 0",
                FieldErrorType.Forbidden,
                "a static quorum cannot be scaled; raise kraft.version to 1 with kafka-features.sh"
            )
        ),
        Rule.Transition<KafkaCluster>(
                "KC-008",
                Severity.Deny,
                "Voters move only from brokers to controllers, and need storage for that or if there are fewer than three",
                "Other changes could create two quorums with different members, and each could elect a "
                    + "leader (KIP-853).",
                CheckVoterChange
            )
            .InPolicy(
                new CelConstraint(
                    "spec.controllers",
                    "!has(self.spec.controllers) || has(oldSelf.spec.controllers) || has(oldSelf.spec.zookeeper) || "
                        + $"{NodeGroup.HasVolumes("self.spec.controllers")} && {NodeGroup.HasVolumes("self.spec.brokers")}",
                    FieldErrorType.Forbidden,
                    SplitDetail
                ),
                new CelConstraint(
                    "spec.controllers",
                    "has(self.spec.controllers) || !has(oldSelf.spec.controllers) || has(self.spec.zookeeper) || "
                        + "has(oldSelf.status) && has(oldSelf.status.voters) && "
                        + $"oldSelf.status.voters.exists(id, id < {ClusterIdentity.ControllerIdOffset})",
                    FieldErrorType.Forbidden,
                    MergeDetail
                ),
                new CelConstraint(
                    "spec.controllers.replicas",
                    $"{SameSizeExpression} || {NodeGroup.HasVolumes("self.spec.controllers")} || "
                        + $"self.spec.controllers.replicas >= {VoterChange.InitialVoterCount} && oldSelf.spec.controllers.replicas >= "
                        + $"{VoterChange.InitialVoterCount}",
                    FieldErrorType.Invalid,
                    $"cannot change from %d: {MinQuorumDetail}"
                )
                {
                    Value = "oldSelf.spec.controllers.replicas",
                },
                new CelConstraint(
                    "spec.brokers.replicas",
                    "has(self.spec.controllers) || has(oldSelf.spec.controllers) || has(self.spec.zookeeper) "
                        + "|| has(oldSelf.spec.zookeeper) || self.spec.brokers.replicas == "
                        + $"oldSelf.spec.brokers.replicas || {NodeGroup.HasVolumes("self.spec.brokers")} || "
                        + $"self.spec.brokers.replicas >= {VoterChange.InitialVoterCount} && "
                        + $"oldSelf.spec.brokers.replicas >= {VoterChange.InitialVoterCount}",
                    FieldErrorType.Invalid,
                    $"cannot change from %d: {CombinedRolesDetail}"
                )
                {
                    Value = "oldSelf.spec.brokers.replicas",
                }
            ),
    ];

    private static IEnumerable<Finding> CheckOddVoters(KafkaCluster cluster, RuleInput input)
    {
        var voters = NodeGroup.Voters(cluster);
        var count = voters.Role.Replicas;
        // Of a larger even number of combined nodes, one is not a voter.
        if (count < 2 || count % 2 != 0 || (count > 2 && IsCombined(cluster)))
            yield break;
        var reason = count == 2 ? TwoVotersDetail : $"{count} voters tolerate no more failures than {count - 1}";
        var finding = Finding.Invalid(voters.Path.Field("replicas"), count, $"{MustBeOdd}{reason}");
        yield return count == 2 ? finding : finding.AsWarning();
    }

    private static IEnumerable<Finding> CheckSingleNode(KafkaCluster cluster, RuleInput input) =>
        NodeGroup
            .Of(cluster, role => role is { Replicas: 1, Storage: not null })
            .Where(group => !group.IsBroker || cluster.BrokerCount() == 1)
            .Select(group =>
                Finding.Remark(
                    group.Path.Field("replicas"),
                    group.IsBroker
                        ? "one broker: losing its volume loses every record"
                        : $"one {group.Noun}: losing its volume loses the cluster metadata"
                )
            );

    private static IEnumerable<Finding> CheckHasNodes(KafkaCluster cluster, RuleInput input) =>
        NodeGroup
            .Of(cluster, role => role.Replicas < 1 && role is not BrokerPoolSpec)
            .Where(group => !group.IsBroker || cluster.BrokerCount() < 1)
            .Select(group => Finding.Required(group.Path.Field("replicas"), AtLeastOne(group.Noun)));

    private static string AtLeastOne(string noun) => $"at least one {noun}";

    private static IEnumerable<Finding> CheckCombinedRoles(KafkaCluster cluster, RuleInput input)
    {
        if (
            IsCombined(cluster)
            && (cluster.Spec.Brokers.Replicas > 3 || cluster.Spec.Profile == ClusterProfile.Production)
        )
            yield return Finding.Remark(
                FieldPath.Spec.Field("controllers"),
                "combined roles are for development; use separate controllers"
            );
    }

    private static bool IsCombined(KafkaCluster cluster) => cluster.Spec is { Controllers: null, Zookeeper: null };

    private static IEnumerable<Finding> CheckVoterChange(KafkaCluster old, KafkaCluster cluster, RuleInput input) =>
        (old.Spec.Controllers, cluster.Spec.Controllers) switch
        {
            (null, null) => IsCombined(old) && IsCombined(cluster)
                ? CheckScaling(NodeGroup.Brokers(cluster), old.Spec.Brokers.Replicas, CombinedRolesDetail)
                : [],
            ({ Replicas: var before }, not null) => CheckScaling(
                NodeGroup.Controllers(cluster)!,
                before,
                MinQuorumDetail
            ),
            // KC-112 checks a migration and its rollback.
            _ when old.Spec.Zookeeper is null != cluster.Spec.Zookeeper is null => [],
            (null, { Storage: not null }) when cluster.Spec.Brokers.Storage is not null => [],
            (null, _) => [Finding.Forbidden(FieldPath.Spec.Field("controllers"), SplitDetail)],
            _ when old.Status?.Voters?.Any(id => id < ClusterIdentity.ControllerIdOffset) == true => [],
            _ => [Finding.Forbidden(FieldPath.Spec.Field("controllers"), MergeDetail)],
        };

    private static IEnumerable<Finding> CheckScaling(NodeGroup voters, int before, string detail)
    {
        if (VoterChange.NeedsStorage(voters.Role, before))
            yield return Finding.Invalid(
                voters.Path.Field("replicas"),
                voters.Role.Replicas,
                $"cannot change from {before}: {detail}"
            );
    }
}
