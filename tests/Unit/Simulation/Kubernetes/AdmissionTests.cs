using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Time;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Kubernetes;

public sealed class AdmissionTests
{
    private static readonly ApplyOptions AsWorker = new("gitopskafka");

    private readonly SimulatedKubernetes _api = new(new VirtualClock(), new Random(1));
    private readonly List<JsonObject> _requests = [];

    [Fact]
    public async Task Webhook_receives_create_update_scale_and_delete_requests()
    {
        _api.UseAdmission(review => Respond(review, isAllowed: true));

        var cluster = await _api.ApplyAsync(
            OrdersCluster("""{"version": "4.2.1", "brokers": {}}"""),
            AsWorker,
            default
        );
        await _api.PatchAsync(cluster.Key, Patch("""{"spec": {"version": "4.3.1"}}"""), "kubectl-edit", default);
        await _api.ScaleAsync(cluster.Key, 5, "kubectl", default);
        await _api.DeleteAsync(cluster.Key, null, default);

        Assert.Equal(
            ["CREATE KafkaCluster", "UPDATE KafkaCluster", "UPDATE Scale", "DELETE KafkaCluster"],
            _requests.Select(request => $"{request["operation"]} {request["kind"]!["kind"]}")
        );
        Assert.Equal("scale", _requests[2]["subResource"]!.GetValue<string>());
        Assert.Equal(5, _requests[2]["object"]!["spec"]!["replicas"]!.GetValue<int>());
        Assert.Equal(3, _requests[2]["oldObject"]!["spec"]!["replicas"]!.GetValue<int>());
        Assert.Equal("kubernetes-admin", _requests[2]["userInfo"]!["username"]!.GetValue<string>());
        Assert.Null(_requests[3]["object"]);
    }

    [Fact]
    public async Task Denial_has_the_message_format_of_the_API_server()
    {
        _api.UseAdmission(review => Respond(review, isAllowed: false));

        var exception = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _api.ApplyAsync(Topic("orders.v1", 0), AsWorker, default)
        );

        Assert.True(exception.IsRejection);
        Assert.Equal(
            "admission webhook \"validate.gitopskafka.io\" denied the request: spec.partitions: Invalid value: 0",
            exception.Message
        );
        Assert.Null(await _api.GetAsync(Topic("orders.v1", 0).Key, default));
    }

    [Fact]
    public async Task Webhook_failure_is_a_retriable_error()
    {
        _api.UseAdmission(_ => throw new TimeoutException("context deadline exceeded"));

        var exception = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            _api.ApplyAsync(Topic("orders.v1", 1), AsWorker, default)
        );

        Assert.False(exception.IsRejection);
        Assert.Equal(
            "failed calling webhook \"validate.gitopskafka.io\": context deadline exceeded",
            exception.Message
        );
    }

    [Fact]
    public async Task Webhook_is_not_called_for_other_kinds_or_status_updates()
    {
        await _api.ApplyAsync(Topic("orders.v1", 1), AsWorker, default);
        _api.UseAdmission(review => Respond(review, isAllowed: false));

        await _api.ApplyAsync(ConfigMap("orders", "{}"), AsWorker, default);
        await _api.ApplyStatusAsync(
            Of(
                Topics,
                """{"metadata": {"name": "orders.v1", "namespace": "streaming"}, "status": {"partitions": 1}}"""
            ),
            AsWorker,
            default
        );

        Assert.Empty(_requests);
    }

    private byte[] Respond(ReadOnlyMemory<byte> review, bool isAllowed)
    {
        var request = JsonNode.Parse(review.Span)!["request"]!.AsObject();
        _requests.Add(request);
        return Encoding.UTF8.GetBytes(
            new JsonObject
            {
                ["apiVersion"] = "admission.k8s.io/v1",
                ["kind"] = "AdmissionReview",
                ["response"] = new JsonObject
                {
                    ["uid"] = request["uid"]!.DeepClone(),
                    ["allowed"] = isAllowed,
                    ["status"] = new JsonObject
                    {
                        ["code"] = 422,
                        ["reason"] = "Invalid",
                        ["message"] = "spec.partitions: Invalid value: 0",
                    },
                },
            }.ToJsonString()
        );
    }
}
