using System.Text.Encodings.Web;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Time;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Kubernetes;

public sealed class ServerSideApplyTests
{
    private static readonly ApplyOptions AsWorker = new("gitopskafka");

    private static readonly JsonSerializerOptions UnescapedJson = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly VirtualClock _clock = new();
    private readonly SimulatedKubernetes _api;

    public ServerSideApplyTests() => _api = new SimulatedKubernetes(_clock, new Random(1));

    [Fact]
    public async Task Apply_sets_uid_creation_timestamp_generation_and_managed_fields()
    {
        var topic = await _api.ApplyAsync(Topic("orders.v1", 6), AsWorker, default);

        Assert.Equal(1, topic.Generation);
        Assert.True(Guid.TryParse(topic.Uid, out _));
        Assert.Equal("2026-01-01T00:00:00Z", topic.At("metadata", "creationTimestamp")!.Value.GetString());
        Assert.Equal(
            """[{"manager":"gitopskafka","operation":"Apply","apiVersion":"gitopskafka.io/v1alpha1","time":"2026-01-01T00:00:00Z","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{"f:clusterRef":{"f:name":{}},"f:partitions":{},"f:replicationFactor":{}}}}]""",
            ManagedFields(topic)
        );
    }

    [Fact]
    public async Task Keyed_list_of_a_custom_resource_is_owned_by_entry()
    {
        var plain = Topic("orders.v1", 6);
        var json = plain.ToNode();
        json["spec"]!["exceptions"] = JsonNode.Parse("""[{"rule": "TOPIC-01"}]""");

        var topic = await _api.ApplyAsync(KubeObject.Of(plain.Key.Type, json), AsWorker, default);

        Assert.Contains(
            """
            "f:exceptions":{"k:{\"rule\":\"TOPIC-01\"}":{".":{},"f:rule":{}}}
            """,
            ManagedFields(topic),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Applying_the_same_object_again_changes_nothing()
    {
        var first = await _api.ApplyAsync(Brokers(), AsWorker, default);
        _clock.Advance(TimeSpan.FromHours(1));

        var second = await _api.ApplyAsync(Brokers(), AsWorker, default);

        Assert.Equal(first.ResourceVersion, second.ResourceVersion);
        Assert.Equal(ManagedFields(first), ManagedFields(second));
    }

    [Fact]
    public async Task Field_that_is_no_longer_applied_is_removed()
    {
        await _api.ApplyAsync(ConfigMap("orders", """{"a": "1", "b": "2"}"""), AsWorker, default);

        var after = await _api.ApplyAsync(ConfigMap("orders", """{"a": "1"}"""), AsWorker, default);

        Assert.Equal("""{"a":"1"}""", after.At("data")!.Value.GetRawText());
    }

    [Fact]
    public async Task Field_that_another_manager_also_owns_is_kept()
    {
        await _api.ApplyAsync(ConfigMap("orders", """{"a": "1", "b": "2"}"""), AsWorker, default);
        await _api.ApplyAsync(ConfigMap("orders", """{"b": "2"}"""), new ApplyOptions("helm", Force: false), default);

        var after = await _api.ApplyAsync(ConfigMap("orders", """{"a": "1"}"""), AsWorker, default);

        Assert.Equal("""{"a":"1","b":"2"}""", after.At("data")!.Value.GetRawText());
    }

    [Fact]
    public async Task Apply_without_force_conflicts_on_a_field_of_another_manager()
    {
        await _api.ApplyAsync(Topic("orders.v1", 6), AsWorker, default);
        await _api.PatchAsync(
            Topic("orders.v1", 6).Key,
            Patch("""{"spec": {"partitions": 9}}"""),
            "kubectl-edit",
            default
        );

        var exception = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _api.ApplyAsync(Topic("orders.v1", 6), AsWorker with { Force = false }, default)
        );

        Assert.True(exception.IsConflict);
        Assert.Equal(
            "Apply failed with 1 conflict: conflict with \"kubectl-edit\" using gitopskafka.io/v1alpha1: "
                + ".spec.partitions",
            exception.Message
        );
    }

    [Fact]
    public async Task Forced_apply_restores_the_value_and_takes_ownership()
    {
        await _api.ApplyAsync(Topic("orders.v1", 6), AsWorker, default);
        var edited = await _api.PatchAsync(
            Topic("orders.v1", 6).Key,
            Patch("""{"spec": {"partitions": 9}}"""),
            "kubectl-edit",
            default
        );

        var restored = await _api.ApplyAsync(Topic("orders.v1", 6), AsWorker, default);

        Assert.Contains("\"kubectl-edit\",\"operation\":\"Update\"", ManagedFields(edited), StringComparison.Ordinal);
        Assert.DoesNotContain("kubectl-edit", ManagedFields(restored), StringComparison.Ordinal);
        Assert.Equal(6, restored.At("spec", "partitions")!.Value.GetInt32());
        Assert.Equal(3, restored.Generation);
    }

    [Fact]
    public async Task Field_that_another_manager_added_keeps_its_value_and_owner()
    {
        await _api.ApplyAsync(Brokers(), AsWorker, default);
        await _api.PatchAsync(
            Brokers().Key,
            Patch("""{"metadata": {"annotations": {"team": "payments"}}}"""),
            "kubectl-edit",
            default
        );

        var after = await _api.ApplyAsync(Brokers(replicas: 4), AsWorker, default);

        Assert.Equal("payments", after.Annotation("team"));
        Assert.Contains(
            """{"f:metadata":{"f:annotations":{"f:team":{}}}}""",
            ManagedFields(after),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Keyed_lists_merge_by_key()
    {
        await _api.ApplyAsync(Brokers(), AsWorker, default);
        var sidecar = Of(
            ResourceType.StatefulSets,
            """
            {"metadata": {"name": "orders-brokers", "namespace": "streaming"}, "spec": {"template": {"spec": {"containers": [{"name": "proxy", "image": "proxy:1.0"}]}}}}
            """
        );

        var merged = await _api.ApplyAsync(sidecar, new ApplyOptions("mesh", Force: false), default);
        var after = await _api.ApplyAsync(Brokers(image: "apache/kafka:4.3.1"), AsWorker, default);

        Assert.Equal(["kafka=apache/kafka:4.2.1", "proxy=proxy:1.0"], Images(merged).Order());
        Assert.Equal(["kafka=apache/kafka:4.3.1", "proxy=proxy:1.0"], Images(after).Order());
        Assert.Contains(
            """k:{\"name\":\"proxy\"}":{".":{},"f:image":{},"f:name":{}}""",
            ManagedFields(after),
            StringComparison.Ordinal
        );
        Assert.Contains(
            """k:{\"containerPort\":9092,\"protocol\":\"TCP\"}":{".":{}""",
            ManagedFields(after),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Removing_an_item_from_a_keyed_list_also_removes_its_defaulted_fields()
    {
        await _api.ApplyAsync(
            OrdersCluster(
                """{"version": "4.2.1", "brokers": {"storage": {"volumes": [{"id": 0, "size": "1Gi"}, {"id": 1, "size": "1Gi"}]}}}"""
            ),
            AsWorker,
            default
        );

        var after = await _api.ApplyAsync(
            OrdersCluster("""{"version": "4.2.1", "brokers": {"storage": {"volumes": [{"id": 1, "size": "1Gi"}]}}}"""),
            AsWorker,
            default
        );

        Assert.Equal(
            """[{"id":1,"size":"1Gi"}]""",
            after.At("spec", "brokers", "storage", "volumes")!.Value.GetRawText()
        );
    }

    [Fact]
    public async Task Duplicate_list_keys_are_rejected()
    {
        var withDuplicateKey = OrdersCluster(
            """{"version": "4.2.1", "brokers": {"storage": {"volumes": [{"id": 0, "size": "1Gi"}, {"id": 0, "size": "2Gi"}]}}}"""
        );

        var exception = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _api.ApplyAsync(withDuplicateKey, AsWorker, default)
        );

        Assert.True(exception.IsRejection);
        Assert.Contains("duplicate entries for key {\"id\":0}", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Lists_without_keys_are_replaced_atomically()
    {
        await _api.ApplyAsync(
            Of(
                ResourceType.ConfigMaps,
                """{"metadata": {"name": "orders", "namespace": "streaming", "finalizers": ["a.io/x"]}, "immutables": [1, 2]}"""
            ),
            AsWorker,
            default
        );

        var after = await _api.ApplyAsync(
            Of(
                ResourceType.ConfigMaps,
                """{"metadata": {"name": "orders", "namespace": "streaming"}, "immutables": [3]}"""
            ),
            AsWorker,
            default
        );

        Assert.Equal("[3]", after.At("immutables")!.Value.GetRawText());
        Assert.Equal("[]", after.At("metadata", "finalizers")?.GetRawText() ?? "[]");
    }

    [Fact]
    public async Task Status_and_spec_are_written_independently()
    {
        await _api.ApplyAsync(Topic("orders.v1", 6), AsWorker, default);
        var status = Of(
            Topics,
            """{"metadata": {"name": "orders.v1", "namespace": "streaming"}, "spec": {"partitions": 99}, "status": {"partitions": 6, "conditions": [{"type": "Ready", "status": "True"}]}}"""
        );

        var reported = await _api.ApplyStatusAsync(status, new ApplyOptions("gitopskafka-status"), default);
        var applied = await _api.ApplyAsync(Topic("orders.v1", 12), AsWorker, default);

        Assert.Equal(6, reported.At("spec", "partitions")!.Value.GetInt32());
        Assert.Equal(1, reported.Generation);
        Assert.Equal(2, applied.Generation);
        Assert.Equal(6, applied.At("status", "partitions")!.Value.GetInt32());
        Assert.Contains(
            """{"f:status":{"f:conditions":{"k:{\"type\":\"Ready\"}":{".":{},"f:status":{},"f:type":{}}},"f:partitions":{}}},"subresource":"status"}""",
            ManagedFields(applied),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Status_update_of_a_missing_object_returns_not_found()
    {
        var exception = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _api.ApplyStatusAsync(Topic("orders.v1", 6), AsWorker, default)
        );

        Assert.Equal("kafkatopics.gitopskafka.io \"orders.v1\" not found", exception.Message);
    }

    [Fact]
    public async Task Dry_run_returns_the_result_without_persisting_it()
    {
        var dryRun = await _api.ApplyAsync(Topic("orders.v1", 6), AsWorker with { DryRun = true }, default);

        Assert.Equal(6, dryRun.At("spec", "partitions")!.Value.GetInt32());
        Assert.Null(await _api.GetAsync(dryRun.Key, default));
    }

    [Fact]
    public async Task Write_with_the_uid_of_a_deleted_or_recreated_object_is_a_conflict()
    {
        var first = await _api.ApplyAsync(Topic("orders.v1", 6), AsWorker, default);
        var partial = first.ToApplyPatch("metadata", Patch("""{"labels": {"team": "payments"}}"""));
        await _api.DeleteAsync(first.Key, first.Uid, default);

        var afterDelete = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _api.ApplyAsync(partial, AsWorker, default)
        );
        await _api.ApplyAsync(Topic("orders.v1", 6), AsWorker, default);
        var afterRecreate = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _api.ApplyAsync(partial, AsWorker, default)
        );
        var finalizerRemoval = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _api.RemoveFinalizerAsync(first, "gitopskafka.io/topic", default)
        );

        Assert.All([afterDelete, afterRecreate, finalizerRemoval], exception =>
            Assert.True(exception.IsConflict, exception.Message)
        );
        Assert.EndsWith("no existing object was found", afterDelete.Message, StringComparison.Ordinal);
        Assert.Equal(
            "KafkaTopic.gitopskafka.io \"orders.v1\" is invalid: metadata.uid: Invalid value: "
                + $"\"{first.Uid}\": field is immutable",
            afterRecreate.Message
        );
    }

    private static string ManagedFields(KubeObject live) =>
        JsonSerializer.Serialize(live.At("metadata", "managedFields")!.Value, UnescapedJson);

    private static IEnumerable<string> Images(KubeObject statefulSet) =>
        statefulSet
            .At("spec", "template", "spec", "containers")!
            .Value.EnumerateArray()
            .Select(container => $"{container.GetProperty("name")}={container.GetProperty("image")}");
}
