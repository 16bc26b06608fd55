using System.Net;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class GetCommandTests : IDisposable
{
    private const string ReadyStatus =
        """{"observedGeneration":2,"conditions":[{"type":"Ready","status":"True","reason":"TopicReady","message":"6 partitions"}]}""";

    private const string StalledStatus = """
        {"observedGeneration":2,"conditions":[{"type":"Ready","status":"False","reason":"PartitionsCannotDecrease","message":"raise spec.partitions"},{"type":"Stalled","status":"True"}]}
        """;

    private const string BlockedStatus = """
        {"observedGeneration":2,"conditions":[{"type":"Ready","status":"True","reason":"TopicReady","message":"6 partitions"},{"type":"Blocked","status":"True","reason":"DeletionProtected","message":"undo it"}]}
        """;

    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Get_prints_the_columns_of_the_kind_and_a_state_summary()
    {
        AddObjects(
            KubernetesFake.Topic("orders.v1", ReadyStatus),
            KubernetesFake.Topic("payments", StalledStatus),
            KubernetesFake.Topic("refunds", "{}"),
            KubernetesFake.Topic("returns", BlockedStatus)
        );

        Assert.Equal(
            """
            NAME        CLUSTER   PARTITIONS   REPLICATION   READY    REASON                     BLOCKED             AGE   STATE     MESSAGE
            orders.v1   orders    6            3             True     TopicReady                 <none>              2d    ready     6 partitions
            payments    orders    6            3             False    PartitionsCannotDecrease   <none>              2d    stalled   raise spec.partitions
            refunds     orders    6            3             <none>   <none>                     <none>              2d    unknown   no status has been reported yet
            returns     orders    6            3             True     TopicReady                 DeletionProtected   2d    blocked   undo it

            """,
            (await _harness.RunAsync("get", "gkt")).Output
        );
    }

    [Fact]
    public async Task Get_shows_waiting_while_the_observed_generation_is_behind()
    {
        AddObjects(
            KubernetesFake.Topic(
                "orders.v1",
                ReadyStatus.Replace("\"observedGeneration\":2", "\"observedGeneration\":1", StringComparison.Ordinal)
            )
        );

        Assert.Contains("waiting", (await _harness.RunAsync("get", "kafkatopics")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Get_shows_namespaces_and_origin_on_request()
    {
        const string Applied = """{"lastApplied":{"source":"platform","changeId":"c1c1c1c1d2"}}""";
        AddObjects(KubernetesFake.Topic("orders.v1", Applied), KubernetesFake.Topic("clicks", ReadyStatus, "web"));

        var result = await _harness.RunAsync("get", "KafkaTopic", "-A", "-o", "wide");

        Assert.Equal(
            ["NAMESPACE", "streaming", "web"],
            result.Output.TrimEnd().Split('\n').Select(line => line.Split(' ')[0])
        );
        Assert.Contains("platform   aaaaaaaa   c1c1c1c1", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Get_defaults_to_the_namespace_of_the_context()
    {
        AddObjects(KubernetesFake.Topic("orders.v1", ReadyStatus), KubernetesFake.Topic("clicks", ReadyStatus, "web"));

        Assert.Equal("kafkatopic.gitopskafka.io/orders.v1\n", (await _harness.RunAsync("get", "-o", "name")).Output);
        Assert.Equal(
            "kafkatopic.gitopskafka.io/clicks\n",
            (await _harness.RunAsync("get", "-n", "web", "-o", "name")).Output
        );
    }

    [Fact]
    public async Task Get_prints_one_object_as_kubectl_does()
    {
        AddObjects(KubernetesFake.Topic("orders.v1", ReadyStatus));

        var json = JsonElement.Parse((await _harness.RunAsync("get", "gkt", "orders.v1", "-o", "json")).Output);

        Assert.Equal("KafkaTopic", json.GetProperty("kind").GetString());
        Assert.False(json.GetProperty("metadata").TryGetProperty("managedFields", out _));
    }

    [Fact]
    public async Task Get_prints_several_objects_as_a_list()
    {
        AddObjects(KubernetesFake.Topic("orders.v1", ReadyStatus));

        Assert.StartsWith(
            "apiVersion: v1\nkind: List\nitems:\n- metadata:\n",
            (await _harness.RunAsync("get", "-o", "yaml")).Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Get_reports_a_missing_resource() =>
        Assert.Equal(
            new CliResult(1, "", "error: KafkaTopic orders.v1 not found in namespace streaming\n"),
            await _harness.RunAsync("get", "kafkatopic", "orders.v1")
        );

    [Fact]
    public async Task Get_lists_the_kinds_when_the_kind_is_unknown() =>
        Assert.Equal(
            "error: unknown kind deployments; valid kinds are gitsources (gkg), kafkaclusters (gkc), "
                + "externalkafkaclusters (gkek), kafkatopics "
                + "(gkt), kafkausers (gku), "
                + "kafkagroups (gkgr), schemaregistries (gksr), externalschemaregistries (gkesr), "
                + "schemas (gks), kafkaconnects (gkco), externalkafkaconnects (gkec), "
                + "kafkaconnectors (gkcr), restproxies (gkrp), kafkabackups (gkbk), kafkarestores (gkrs), "
                + "kafkamirrors (gkmi)\n",
            (await _harness.RunAsync("get", "deployments")).Error
        );

    [Fact]
    public async Task Watch_prints_the_current_state_and_then_each_change()
    {
        AddObjects(KubernetesFake.Topic("orders.v1", ReadyStatus));
        _harness.Kubernetes.SendWatchEvent(WatchEventType.Modified, KubernetesFake.Topic("orders.v1", StalledStatus));
        _harness.Kubernetes.SendWatchEvent(WatchEventType.Deleted, KubernetesFake.Topic("orders.v1", StalledStatus));
        _harness.Kubernetes.EndWatches(
            new KubernetesApiException(
                HttpStatusCode.Unauthorized,
                "Unauthorized",
                "watch kafkatopics.gitopskafka.io: Unauthorized"
            )
        );

        var result = await _harness.RunAsync("get", "gkt", "--watch");

        Assert.Equal(
            ["STATE", "ready", "stalled", "deleted"],
            result
                .Output.TrimEnd()
                .Split('\n')
                .Select(line =>
                    line.Split("   ", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)[^2]
                )
        );
        Assert.Equal(
            (
                2,
                "error: Kubernetes: watch kafkatopics.gitopskafka.io: Unauthorized; "
                    + "check your credentials and RBAC permissions, or use another --context\n"
            ),
            (result.Code, result.Error)
        );
    }

    [Fact]
    public void Watch_computes_the_age_when_it_prints_each_row()
    {
        var topic = KubernetesFake.Topic("orders.v1", ReadyStatus);
        var table = new ResourceTable(
            ResourceKinds.Get(KafkaTopic.KindName),
            hasNamespace: false,
            isWide: false,
            _harness.Time
        );
        Assert.Contains(" 2d ", table.Lines([topic]).Last().ToString(), StringComparison.Ordinal);

        _harness.Time.Advance(TimeSpan.FromDays(3));
        Assert.Contains(" 5d ", table.Row(topic).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Interrupted_watch_exits_with_130()
    {
        using var stop = new CancellationTokenSource();
        await stop.CancelAsync();

        Assert.Equal(130, (await _harness.RunAsync(stop.Token, "get", "--watch")).Code);
    }

    private void AddObjects(params KubeObject[] objects)
    {
        foreach (var live in objects)
            _harness.Kubernetes.Add(live);
    }
}
