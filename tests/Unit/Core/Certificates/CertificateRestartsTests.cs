using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Tests.Unit.Core.Certificates;

/// <summary>
/// Checks that nodes with internal TLS restart in time for new certificates, and no more often than necessary.
/// </summary>
public sealed class CertificateRestartsTests
{
    private readonly CertificateHarness _harness = new();

    public CertificateRestartsTests()
    {
        _harness.Desired = _harness.Desired with
        {
            Operator = new CertificateGroup("orders-operator", [new NodeNames("gitopskafka-operator", [])]),
        };
        _harness.ApplyAllSteps();
        _harness.AdvanceTime(TimeSpan.FromSeconds(10));
        foreach (var node in _harness.Nodes)
            _harness.Restart(node);
    }

    [Fact]
    public void No_node_restarts_before_the_first_renewal()
    {
        for (var day = 0; day < 243; day += 9)
        {
            Assert.True(_harness.Plan().IsSettled);
            _harness.AdvanceTime(TimeSpan.FromDays(9));
        }
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void Every_node_restarts_once_for_each_renewal()
    {
        var restarts = 0;
        for (var day = 0; day < 3 * 243; day += 4)
        {
            _harness.ApplyAllSteps();
            restarts += RestartDueNodes();
            _harness.AdvanceTime(TimeSpan.FromDays(4));
        }

        // The certificates are renewed on days 244 and 488. Both nodes restart in the following round.
        Assert.Equal(4, restarts);
    }

    [Fact]
    public void Restart_waits_until_the_kubelet_has_delivered_the_new_certificate()
    {
        _harness.AdvanceTime(TimeSpan.FromDays(244));
        _harness.ApplyAllSteps();
        Assert.Empty(_harness.Plan().NodesToRestart);
        _harness.AdvanceTime(TimeSpan.FromMinutes(3));

        Assert.Equal<string>(["orders-brokers-0", "orders-brokers-1"], _harness.Plan().NodesToRestart);
        _harness.Restart(_harness.Nodes[0]);

        Assert.Equal<string>(["orders-brokers-1"], _harness.Plan().NodesToRestart);
        _harness.Restart(_harness.Nodes[1]);

        Assert.True(_harness.Plan().IsSettled);
    }

    [Fact]
    public void Node_that_already_restarted_after_the_renewal_does_not_restart_again()
    {
        _harness.AdvanceTime(TimeSpan.FromDays(244));
        _harness.ApplyAllSteps();
        _harness.AdvanceTime(TimeSpan.FromMinutes(2));
        _harness.Restart(_harness.Nodes[0]);
        _harness.AdvanceTime(TimeSpan.FromMinutes(2));
        _harness.Restart(_harness.Nodes[1]);

        // Two minutes after the change, the kubelet may not have delivered the Secret yet.
        Assert.Equal<string>(["orders-brokers-0"], _harness.Plan().NodesToRestart);
    }

    [Fact]
    [Trait("Category", "Soak")]
    public void New_names_do_not_cause_a_restart()
    {
        AddNodeName("kafka-1.example.com");
        Assert.Equal(["IssueLeaves"], _harness.ApplyAllSteps());
        _harness.AdvanceTime(TimeSpan.FromDays(1));
        Assert.True(_harness.Plan().IsSettled);

        var restarts = 0;
        for (var day = 0; day < 300; day++)
        {
            _harness.ApplyAllSteps();
            restarts += RestartDueNodes();
            _harness.AdvanceTime(TimeSpan.FromDays(1));
        }

        Assert.Equal(2, restarts);
    }

    [Fact]
    public void Old_CA_stays_trusted_until_every_node_has_restarted()
    {
        var before = _harness.State.Cluster.UsableCa!.Certificate;
        _harness.Desired = _harness.Desired with { Rotations = RotationRequests.Parse("cluster") };
        _harness.ApplyAllSteps();

        Assert.Equal("CN=orders cluster CA v2", _harness.State.Cluster.UsableCa!.Certificate.Subject);
        Assert.Contains(before, _harness.State.Cluster.Trust!.Value);
        _harness.AdvanceTime(TimeSpan.FromMinutes(3));
        _harness.ApplyAllSteps();
        Assert.Equal(2, _harness.Plan().NodesToRestart.Length);
        _harness.Restart(_harness.Nodes[0]);
        Assert.Equal([], _harness.ApplyAllSteps());
        _harness.Restart(_harness.Nodes[1]);

        Assert.Equal(["PublishTrust", "IssueLeaves", "IssueLeaves"], _harness.ApplyAllSteps());
        Assert.DoesNotContain(before, _harness.State.Cluster.Trust!.Value);
        _harness.AdvanceTime(TimeSpan.FromDays(1));
        Assert.True(_harness.Plan().IsSettled);
    }

    [Fact]
    public void Controllers_are_restarted_to_serve_the_stored_certificate()
    {
        _harness.Desired = _harness.Desired with
        {
            Nodes = [_harness.Desired.Nodes[0] with { RequiresRestartToReload = true }],
        };
        AddNodeName("kafka-1.example.com");
        while (_harness.ApplyNextStep() is not null)
            Assert.Empty(_harness.Plan().NodesToRestart);
        _harness.Load(_harness.Nodes[0]);
        _harness.AdvanceTime(TimeSpan.FromMinutes(3));

        Assert.Equal<string>(["orders-brokers-1"], _harness.Plan().NodesToRestart);
        _harness.Restart(_harness.Nodes[1]);

        Assert.True(_harness.Plan().IsSettled);
    }

    [Fact]
    public void Node_that_is_older_than_every_known_certificate_restarts()
    {
        _harness.AdvanceTime(TimeSpan.FromDays(244));
        _harness.ApplyAllSteps();
        _harness.EditFile("orders-brokers-certs", "orders-brokers-0.before.crt", "hello");
        _harness.EditFile("orders-brokers-certs", "orders-brokers-1.before.crt", "hello");
        _harness.AdvanceTime(TimeSpan.FromMinutes(3));

        Assert.Equal(2, _harness.Plan().NodesToRestart.Length);
    }

    [Fact]
    public void Previous_certificates_are_kept_without_their_keys_until_they_expire()
    {
        for (var renewal = 0; renewal < 4; renewal++)
        {
            _harness.AdvanceTime(TimeSpan.FromDays(244));
            _harness.ApplyAllSteps();
        }

        var before = _harness.ReadFile("orders-brokers-certs", "orders-brokers-0.before.crt");
        Assert.Single(Certificate.ReadAll(before));
        Assert.DoesNotContain("PRIVATE", before);
        Assert.Null(_harness.FindSecret("orders-operator-certs")!.At("data", "gitopskafka-operator.before.crt"));
    }

    [Fact]
    public void Nodes_without_internal_TLS_never_restart_for_certificates()
    {
        var harness = new CertificateHarness();
        harness.ApplyAllSteps();
        harness.Restart(harness.Nodes[0]);
        harness.AdvanceTime(TimeSpan.FromDays(244));
        harness.ApplyAllSteps();
        harness.AdvanceTime(TimeSpan.FromDays(1));

        Assert.True(harness.Plan().IsSettled);
        Assert.Null(harness.FindSecret("orders-brokers-certs")!.At("data", "orders-brokers-0.before.crt"));
    }

    private void AddNodeName(string name) =>
        _harness.Desired = _harness.Desired with
        {
            Nodes =
            [
                _harness.Desired.Nodes[0] with
                {
                    Nodes =
                    [
                        CertificateHarness.Node(0),
                        CertificateHarness.Node(1) with
                        {
                            Names = [.. CertificateHarness.Node(1).Names, name],
                        },
                    ],
                },
            ],
        };

    private int RestartDueNodes()
    {
        var pods = _harness.Plan().NodesToRestart;
        var due = _harness.Nodes.Where(node => pods.Contains(node.Pod)).ToList();
        due.ForEach(_harness.Restart);
        return due.Count;
    }
}
