using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.EventClusters;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests <c>plan</c> for a source that manages, or has managed, a resource of the event cluster.</summary>
public sealed class PlanEventClusterTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public PlanEventClusterTests() => WriteManifest(World.Topic());

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Removed_manifest_returns_to_the_defaults_of_the_installation()
    {
        InstallWorker("EventCluster__Heap", "512Mi");
        _harness.Kubernetes.Add(new World().Has(SampleEventCluster.Cluster));

        var result = await PlanAsync();

        Assert.Contains(
            "~ update KafkaCluster/gitopskafka/gitopskafka-events\n"
                + "    spec.brokers.jvm.heap: \"384Mi\" → \"512Mi\"\n",
            result.Output,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("blocked", result.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("warning", result.Error, StringComparison.Ordinal);
        Assert.Contains("gitopskafka-events", (await PlanAsync("-o", "json")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Resource_that_has_returned_to_the_defaults_has_no_change()
    {
        InstallWorker("Bus__Partitions", "6");
        var topic = SampleEventCluster.With(SampleEventCluster.Topic, "partitions", "6");
        _harness.Kubernetes.Add(new World().Has(topic));

        Assert.DoesNotContain("gitopskafka-events", (await PlanAsync()).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Manifest_that_the_processes_could_not_use_is_blocked()
    {
        InstallWorker("EventCluster__Replicas", "3");
        WriteManifest(SampleEventCluster.With(SampleEventCluster.Cluster, "deletionProtection", "false"));

        Assert.Contains("spec.deletionProtection to true", (await PlanAsync()).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Resource_is_ordinary_if_the_event_topic_is_external()
    {
        InstallWorker("Bus__BootstrapServers", "kafka:9092");
        _harness.Kubernetes.Add(new World().Has(SampleEventCluster.Cluster));

        Assert.Contains("spec.deletionProtection is true", (await PlanAsync()).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unreadable_configuration_is_a_warning()
    {
        InstallWorker("EventCluster__Replicas", "three");
        _harness.Kubernetes.Add(new World().Has(SampleEventCluster.Cluster));

        var result = await PlanAsync();

        Assert.Equal(1, result.Code);
        Assert.Contains("warning: the plan may be wrong for the event cluster", result.Error, StringComparison.Ordinal);
    }

    private Task<CliResult> PlanAsync(params string[] options) =>
        _harness.RunAsync(["plan", "platform", "--source", "platform", .. options]);

    private void WriteManifest(DesiredResource resource) =>
        _harness.Write($"platform/{resource.Key.Name}.yaml", YamlText.Write(resource.Manifest.Json));

    private void InstallWorker(string variable, string value)
    {
        var json = JsonNode.Parse(
            $$"""
            {
              "metadata": {
                "name": "gitopskafka-worker",
                "namespace": "gitopskafka",
                "labels": {"app.kubernetes.io/name": "gitopskafka", "app.kubernetes.io/component": "worker"}
              },
              "spec": {"template": {"spec": {"containers": [{"name": "worker", "env": [
                {"name": "EventCluster__Namespace", "value": "gitopskafka"},
                {"name": "{{variable}}", "value": "{{value}}"}
              ]}]} } }
            }
            """
        );
        _harness.Kubernetes.Add(KubeObject.Of(ResourceType.StatefulSets, json!));
    }
}
