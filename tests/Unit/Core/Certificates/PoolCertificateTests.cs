using System.Text.RegularExpressions;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using k8s;
using Samples = GitOpsKafka.Tests.Support.Rendering.Clusters;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

public sealed class PoolCertificateTests
{
    private const string Pod = "orders-brokers-fast-0";

    private static readonly KafkaCluster Secured = Samples.Orders() with
    {
        Spec = Samples.Orders().Spec with { InternalTls = true, Authorization = new() },
    };

    private static readonly KafkaCluster WithPool = Secured with
    {
        Spec = Secured.Spec with
        {
            BrokerPools =
            [
                new()
                {
                    Name = "fast",
                    FirstId = 100,
                    Replicas = 1,
                },
            ],
        },
    };

    private readonly CertificateHarness _harness = new();

    private Certificate Leaf => _harness.State.Leaves["orders-brokers-fast"].Pods[Pod].Certificate;

    [Fact]
    public void Nodes_that_started_without_a_pool_recognize_its_brokers()
    {
        Issue(node => node);

        Assert.True(IsNode(Secured, Leaf.Subject), Leaf.Subject);
    }

    [Theory]
    [InlineData("orders-controllers")]
    [InlineData("orders-brokers")]
    public void New_pool_restarts_no_node(string statefulSet) =>
        Assert.Equal(
            KubernetesJson.Serialize(Samples.StatefulSet(Secured, statefulSet).Spec.Template),
            KubernetesJson.Serialize(Samples.StatefulSet(WithPool, statefulSet).Spec.Template)
        );

    [Fact]
    public void Running_broker_keeps_its_subject_from_before_internal_TLS_through_a_renewal()
    {
        Issue(node => node with { CommonName = null });
        var earlier = Leaf;

        Issue(node => node);
        Assert.Equal(earlier, Leaf);
        _harness.AdvanceTime(CertificateTimes.RenewAt(earlier) - _harness.Now);
        Issue(node => node);

        Assert.NotEqual(earlier, Leaf);
        Assert.Equal($"CN={Pod}", Leaf.Subject);
        Assert.True(IsNode(WithPool, Leaf.Subject));
    }

    [Fact]
    public void Crashing_broker_gets_a_new_subject_and_restarts_if_it_may_have_read_the_old_one()
    {
        Issue(node => node with { CommonName = null });
        _harness.AdvanceTime(TimeSpan.FromHours(1));
        _harness.StartTimes[Pod] = _harness.Now;

        Issue(node => node with { NeedsCommonName = node.Pod == Pod });

        Assert.True(IsNode(Secured, Leaf.Subject), Leaf.Subject);
        Assert.Equal<string>([Pod], CertificateRestarts.OutdatedNodes(_harness.Desired, _harness.State, _harness.Now));
    }

    [Theory]
    [InlineData("admin", true)]
    [InlineData($"CN={Pod}", false)]
    public void ZooKeeper_broker_needs_a_new_subject_unless_it_is_a_super_user(string superUser, bool expected)
    {
        var spec = Samples.InZooKeeper().Spec with
        {
            InternalTls = true,
            Authorization = new() { SuperUsers = [superUser] },
            BrokerPools = WithPool.Spec.BrokerPools,
        };

        var desired = ClusterCertificates.Desired(
            WithPool with
            {
                Spec = spec,
            },
            ClusterCertificatesTests.Observed(),
            new CertificateTimes()
        )!;

        Assert.Equal(expected, desired.Nodes[^1].Nodes.Single().NeedsCommonName);
    }

    private static bool IsNode(KafkaCluster cluster, string subject) =>
        Regex
            .Matches(Principals.NodeMappingRules(new ClusterIdentity(cluster, "")), "RULE:([^/]+)/ gitopskafka-node/")
            .Any(rule => Regex.IsMatch(subject, rule.Groups[1].Value));

    private void Issue(Func<NodeNames, NodeNames> edit)
    {
        var desired = ClusterCertificates.Desired(
            WithPool,
            ClusterCertificatesTests.Observed(),
            new CertificateTimes()
        )!;
        _harness.Desired = desired with
        {
            Nodes = [.. desired.Nodes.Select(group => group with { Nodes = [.. group.Nodes.Select(edit)] })],
        };
        _harness.ApplyAllSteps();
    }
}
