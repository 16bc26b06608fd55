using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;
using static GitOpsKafka.Tests.Support.Rules.UserCases;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class ProductionSecurityCases
{
    private static readonly KafkaClusterSpec Secured = SecuredCluster.Spec with { Profile = ClusterProfile.Production };
    private static readonly KafkaClusterSpec Open = Secured with { Authorization = null };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Case(
            Open,
            "spec.authorization: every client may read, write and delete every topic; "
                + "set it to {type: simple}, and give users ACLs"
        ),
        Case(
            Open with
            {
                InternalTls = false,
            },
            "spec.internalTls: the internal ports have no TLS or authentication; "
                + "set it to true when you create the cluster"
        ),
        Case(
            Open with
            {
                Listeners = [Listener.Plain],
            },
            "spec.listeners[0].tls: records would cross the network in clear text; set it to true"
        ),
        Case(
            Open with
            {
                Listeners = [Secured.Listeners[0] with { Type = ListenerType.LoadBalancer, Authentication = null }],
            },
            "spec.listeners[0].authentication: the listener admits anonymous clients; set a type, such as mtls"
        ),
    ];

    private static RuleCase Case(KafkaClusterSpec spec, string message) =>
        Warns(
            "KC-184",
            Create(SecuredCluster with { Spec = spec }),
            message,
            Create(SecuredCluster with { Spec = Secured })
        );
}
