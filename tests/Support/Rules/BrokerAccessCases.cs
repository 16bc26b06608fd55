using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class BrokerAccessCases
{
    private static readonly ExternalAccess Hosts = new() { BootstrapHost = "kafka.test", BrokerHost = "b{id}.test" };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-044",
            Create(With(ListenerType.TlsRoute, Hosts)),
            "spec.listeners[0].external.parentRefs: Required value: the Gateway that serves the routes",
            Create(With(ListenerType.TlsRoute, Hosts with { ParentRefs = [new() { Name = "edge" }] }))
        ),
        Denies(
            "KC-177",
            Create(With(ListenerType.ClusterIp, Hosts with { Brokers = [new() { Id = 1, Host = "b0.test" }] })),
            "spec.listeners[0].external.brokers: Forbidden: brokers 0 and 1 would both use \"b0.test:9094\"",
            Create(
                With(
                    ListenerType.ClusterIp,
                    Hosts with
                    {
                        Brokers =
                        [
                            new()
                            {
                                Id = 1,
                                Host = "b0.test",
                                AdvertisedPort = 9095,
                            },
                        ],
                    }
                )
            )
        ),
        Denies(
            "KC-177",
            Create(With(ListenerType.Route, new() { Brokers = [new() { Id = 1, LoadBalancerIP = "192.0.2.1" }] })),
            "spec.listeners[0].external.brokers[0].loadBalancerIP: Forbidden: only for type loadbalancer",
            Create(
                With(ListenerType.LoadBalancer, new() { Brokers = [new() { Id = 1, LoadBalancerIP = "192.0.2.1" }] })
            )
        ),
    ];

    private static KafkaCluster With(ListenerType type, ExternalAccess external) =>
        Prod with
        {
            Spec = Prod.Spec with
            {
                Listeners =
                [
                    new Listener
                    {
                        Name = "edge",
                        Port = 9094,
                        Tls = true,
                        Authentication = null,
                        Type = type,
                        External = external,
                    },
                ],
            },
        };
}
