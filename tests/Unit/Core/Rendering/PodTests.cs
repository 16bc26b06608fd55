using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

public sealed class PodTests
{
    [Theory]
    [InlineData("3.9.2", "log4j.properties", "-Dlog4j.configuration=file:/etc/kafka-config/log4j.properties")]
    [InlineData("4.3.1", "log4j2.yaml", "-Dlog4j2.configurationFile=/etc/kafka-config/log4j2.yaml")]
    [InlineData("10.0.0", "log4j2.yaml", "-Dlog4j2.configurationFile=/etc/kafka-config/log4j2.yaml")]
    public void Logging_configuration_matches_the_Kafka_version(string version, string file, string option)
    {
        var cluster = Clusters.Orders(version);

        Assert.Contains(file, Clusters.Config(cluster, "orders-brokers-config").Keys);
        Assert.Equal(option, Variable("LOGGING_OPTIONS", Clusters.Container(cluster, "orders-brokers").Env));
    }

    /// <summary>Such variables would also apply to every tool that is run in the container.</summary>
    [Fact]
    public void Container_sets_no_JVM_options_in_Kafka_environment_variables() =>
        Assert.DoesNotContain(Clusters.Container(Clusters.Orders(), "orders-brokers").Env, variable =>
            variable.Name.StartsWith("KAFKA_", StringComparison.Ordinal)
        );

    /// <summary>Peers do not resolve at first, and they come back with new IP addresses after a restart.</summary>
    [Fact]
    public void Node_does_not_cache_failed_DNS_lookups() =>
        Assert.Contains(
            "networkaddress.cache.negative.ttl=0\n",
            Clusters.Config(Clusters.Orders(), "orders-brokers-config")["java.security"]
        );

    /// <summary>Changing the group of a volume with many segments would delay each start by minutes.</summary>
    [Fact]
    public void File_ownership_is_changed_only_on_a_new_volume() =>
        Assert.All(["orders-brokers", "orders-controllers"], role =>
            Assert.Equal(
                "OnRootMismatch",
                Clusters.StatefulSet(Clusters.Orders(), role).Spec.Template.Spec.SecurityContext.FsGroupChangePolicy
            )
        );

    [Fact]
    public void Readiness_probe_runs_every_second()
    {
        var probe = Clusters.Container(Clusters.Orders(), "orders-brokers").ReadinessProbe;

        Assert.Equal(1, probe.PeriodSeconds);
        Assert.Null(probe.InitialDelaySeconds);
    }

    /// <summary>
    /// The readiness probe does not run until the startup probe succeeds, so the startup probe must run just as often.
    /// </summary>
    [Fact]
    public void Startup_probe_runs_every_second_and_allows_an_hour_for_log_recovery()
    {
        var probe = Clusters.Container(Clusters.Orders(), "orders-brokers").StartupProbe;

        Assert.Equal(1, probe.PeriodSeconds);
        Assert.InRange(probe.FailureThreshold!.Value * probe.PeriodSeconds!.Value, 3600, int.MaxValue);
        Assert.Null(probe.InitialDelaySeconds);
    }

    [Fact]
    public void Liveness_probe_tolerates_five_minutes_of_failures()
    {
        var probe = Clusters.Container(Clusters.Orders(), "orders-brokers").LivenessProbe;

        Assert.InRange(probe.FailureThreshold!.Value * probe.PeriodSeconds!.Value, 300, int.MaxValue);
        Assert.Equal("9091", probe.TcpSocket.Port.Value);
    }

    /// <summary>The deletion of a namespace can take the grace period and half of it again.</summary>
    [Fact]
    public void Grace_period_lets_a_namespace_end_within_two_minutes() =>
        Assert.InRange(Pod(Clusters.Orders()).TerminationGracePeriodSeconds!.Value, 30, 60);

    [Fact]
    public void Spread_across_racks_is_preferred_but_not_required()
    {
        Assert.Null(Pod(Clusters.Orders()).TopologySpreadConstraints);

        var constraint = Assert.Single(Pod(Clusters.External()).TopologySpreadConstraints);

        Assert.Equal(
            ("topology.kubernetes.io/zone", "ScheduleAnyway", 1),
            (constraint.TopologyKey, constraint.WhenUnsatisfiable, constraint.MaxSkew)
        );
        Assert.Equal("broker", constraint.LabelSelector.MatchLabels[MetadataKeys.Role]);
    }

    [Fact]
    public void Node_uses_a_service_account_without_a_token()
    {
        var account = Assert.Single(Clusters.Render(Clusters.Orders()), rendered =>
            rendered.Key.Type == ResourceType.ServiceAccounts
        );

        Assert.False(account.At("automountServiceAccountToken")!.Value.GetBoolean());
        Assert.Equal(
            (account.Key.Name, false),
            (Pod(Clusters.Orders()).ServiceAccountName, Pod(Clusters.Orders()).AutomountServiceAccountToken)
        );
    }

    private static k8s.Models.V1PodSpec Pod(KafkaCluster cluster) =>
        Clusters.StatefulSet(cluster, "orders-brokers").Spec.Template.Spec;

    private static string Variable(string name, IEnumerable<k8s.Models.V1EnvVar> environment) =>
        environment.Single(variable => variable.Name == name).Value;
}
