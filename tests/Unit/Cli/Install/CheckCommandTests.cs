using System.Net;
using GitOpsKafka.Cli.Install;

namespace GitOpsKafka.Tests.Unit.Cli.Install;

public sealed class CheckCommandTests : InstallTestBase
{
    private static readonly ObjectKey StorageClass = new(ResourceType.StorageClasses, "", "standard");

    private static readonly ObjectKey TopicCrd = new(InstallTypes.Crds, "", "kafkatopics.gitopskafka.io");

    [Fact]
    public async Task Healthy_installation_passes_every_check_with_one_line_each()
    {
        await BootstrapAsync();

        var result = await SucceedAsync("check");

        string[] names =
        [
            "kubernetes",
            "permissions",
            "storage-class",
            "installation",
            "namespace-label",
            "crds",
            "webhook",
            "worker",
            "reconciler",
            "admission",
            "git",
            "event-topic",
            "spools",
        ];
        var lines = result
            .Output.TrimEnd()
            .Split('\n')
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        Assert.Equal(names.Select(name => ("passed", name)), lines.Select(words => (words[0], words[1])));
        Assert.Contains("has confirmed 6 events", result.Output, StringComparison.Ordinal);
        Assert.Empty(Cluster.Writes);
    }

    [Theory]
    [InlineData("v1.33.7", "kubernetes=failed")]
    [InlineData("", "kubernetes=failed")]
    [InlineData("v1.34.0+k3s1", "installation=failed")]
    public async Task Checks_stop_if_the_later_ones_cannot_pass(string version, string problem)
    {
        Cluster.Version = version;

        await AssertProblemsAsync(problem);
    }

    [Theory]
    [InlineData("v1.35.0", "kubernetes=warning installation=failed")]
    [InlineData("v1.35.3-eks-5c8a1b2", "kubernetes=warning installation=failed")]
    [InlineData("v1.35.4", "installation=failed")]
    [InlineData("v1.35.12", "installation=failed")]
    public async Task Release_that_leaves_a_broken_pod_in_place_gets_a_warning(string version, string problems)
    {
        Cluster.Version = version;

        await AssertProblemsAsync(problems);
    }

    [Fact]
    public async Task Missing_permissions_and_storage_class_fail_only_before_an_installation()
    {
        Cluster.Denied.Add("escalate clusterroles");
        Cluster.Edit(StorageClass, json => json.Remove("allowVolumeExpansion"));
        await AssertProblemsAsync("permissions=warning storage-class=warning", "--pre");
        await BootstrapAsync();

        Cluster.Denied.Add("patch secrets");
        Cluster.Objects.Remove(StorageClass);

        await AssertProblemsAsync("permissions=warning storage-class=warning");
        await AssertProblemsAsync("permissions=failed storage-class=failed", "--pre -n other");
    }

    [Fact]
    public async Task Problems_of_the_installed_objects_are_all_reported()
    {
        await BootstrapAsync();
        Cluster.Edit(new(ResourceType.Namespaces, "", "gitopskafka"), json =>
            json["metadata"]!.AsObject().Remove("labels")
        );
        Cluster.Edit(Worker, json => json["metadata"]!["labels"]![InstallLabels.Version] = "0.0.1");
        Cluster.Edit(Component.Reconciler.KeyIn("gitopskafka"), json => json["spec"]!["replicas"] = 0);
        Cluster.SetStatus(Worker, """{"observedGeneration":1,"replicas":1}""");
        Cluster.SetStatus(Source, InstallClusterFake.Status("False", "BranchNotFound", "no such branch"));
        Cluster.Edit(TopicCrd, json => json["spec"]!["versions"]![0]!["served"] = false);
        Cluster.Admit = _ => { };

        await AssertProblemsAsync(
            "installation=warning namespace-label=failed crds=failed worker=failed reconciler=failed "
                + "admission=failed git=failed"
        );
    }

    [Fact]
    public async Task Older_CRD_is_reported_with_the_missing_field()
    {
        await BootstrapAsync();
        Cluster.Edit(TopicCrd, json =>
        {
            var schema = json["spec"]!["versions"]![0]!["schema"]!["openAPIV3Schema"]!;
            schema["properties"]!["spec"]!["properties"]!.AsObject().Remove("partitions");
        });

        Assert.Contains("lacks spec.partitions", await AssertProblemsAsync("crds=warning"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(HttpStatusCode.InternalServerError, "admission=failed spools=warning")]
    [InlineData(HttpStatusCode.Forbidden, "admission=warning spools=warning")]
    public async Task Failed_request_never_counts_as_a_pass(HttpStatusCode status, string problems)
    {
        await BootstrapAsync();
        Cluster.Admit = _ => throw new KubernetesApiException(status, "", "request failed");
        Cluster.Metrics = _ => throw new KubernetesApiException(status, "", "request failed");

        await AssertProblemsAsync(problems);
    }

    [Theory]
    [InlineData("Address is not allowed", "{}", "webhook.hostNetwork=true")]
    [InlineData("context deadline exceeded", """{"from":[{"ipBlock":{"cidr":"172.16.0.0/28"}}]}""", "konnectivity")]
    [InlineData("context deadline exceeded", "{}", "firewall of the nodes")]
    [InlineData("no endpoints available for service", "{}", "no pod of the webhook is ready")]
    [InlineData("x509: certificate signed by unknown authority", "{}", "caBundle")]
    public async Task Failed_call_of_the_webhook_names_its_cause(string error, string ingressRule, string remedy)
    {
        await BootstrapAsync();
        var policy = KeyOf(ResourceType.NetworkPolicies, "gitopskafka-webhook");
        Cluster.Put(policy, $$"""{"spec":{"ingress":[{{ingressRule}}]} }""");
        var message = $"failed calling webhook: {error}";
        Cluster.Admit = _ => throw new KubernetesApiException(HttpStatusCode.InternalServerError, "", message);

        Assert.Contains(remedy, await AssertProblemsAsync("admission=failed"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0, "event-topic=failed spools=failed")]
    [InlineData(1, "")]
    public async Task Spool_with_events_fails_only_if_Kafka_confirms_none(int confirmedPerRead, string problems)
    {
        await BootstrapAsync("--bootstrap-servers kafka:9092");
        var confirmed = 5;
        Cluster.Metrics = _ =>
            $"gitopskafka_bus_pending 12\ngitopskafka_bus_confirmed_total {confirmed += confirmedPerRead}\n";

        await AssertProblemsAsync(problems);
    }

    [Fact]
    public async Task Event_cluster_that_is_not_ready_fails()
    {
        await BootstrapAsync();
        var cluster = KeyOf(ResourceKinds.Get("KafkaCluster").Type, "gitopskafka-events");
        Cluster.SetStatus(cluster, InstallClusterFake.Status("False", "PodsNotReady", "0 of 3 pods are ready"));

        Assert.Contains("0 of 3 pods", await AssertProblemsAsync("event-topic=failed"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("gitopskafka_source_ready{source=\"platform\"} 1", "")]
    [InlineData("gitopskafka_source_ready{source=\"platform\"} 0", "git=failed")]
    [InlineData("", "git=warning")]
    public async Task Repository_in_the_configuration_is_checked_by_its_metric(string metrics, string problems)
    {
        await SucceedAsync($"install --set Git:Url={Repository}");
        Cluster.Metrics = _ => metrics;

        await AssertProblemsAsync(problems);
    }

    private async Task BootstrapAsync(string flags = "")
    {
        await SucceedAsync($"bootstrap --repo {Repository} {flags}".TrimEnd());
        Cluster.Writes.Clear();
    }

    /// <param name="expected">The checks that do not pass, such as <c>crds=failed git=warning</c>.</param>
    /// <returns>The JSON output.</returns>
    private async Task<string> AssertProblemsAsync(string expected, string flags = "")
    {
        var result = await RunAsync($"check -o json {flags}".TrimEnd());

        var report = JsonNode.Parse(result.Output)!;
        var problems = report["checks"]!.AsArray().Where(check => (string?)check!["status"] != "passed").ToList();
        Assert.Equal(expected, string.Join(' ', problems.Select(check => $"{check!["name"]}={check["status"]}")));
        Assert.All(problems, check => Assert.NotEmpty((string)check!["remedy"]!));
        var passed = !expected.Contains("=failed", StringComparison.Ordinal);
        Assert.Equal((passed ? 0 : 1, passed), (result.Code, (bool)report["passed"]!));
        return result.Output;
    }
}
