using System.Buffers;
using GitOpsKafka.Webhook.Admission;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Support.Admission;

/// <summary>Builds AdmissionReviews as the API server sends them, and submits them to the reviewer.</summary>
internal static class Reviews
{
    public const string Uid = "705ab4f5-6393-11e8-b7cc-42010a800002";

    public const string Orders = """
        {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaTopic","metadata":{"name":"orders","namespace":"streaming"},
         "spec":{"clusterRef":{"name":"prod"},"partitions":12,"replicationFactor":3,"config":{"retention.ms":"604800000"},"deletionProtection":false}}
        """;

    public const string Prod = """
        {"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaCluster","metadata":{"name":"prod","namespace":"streaming"},
         "spec":{"version":"4.2.1","internalTls":false,"authorization":{"type":"none"},"listeners":[{"name":"plain","port":9092,"tls":false,"authentication":{"type":"none"} }],"controllers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"10Gi"}]}},
                 "brokers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"100Gi"}]}},
                 "config":{"default.replication.factor":3,"min.insync.replicas":2}}}
        """;

    /// <summary>
    /// The complete review that a Kubernetes 1.36 API server sends when <c>kubectl apply</c> adds a broker.
    /// </summary>
    public const string KubectlApply = """
        {"kind":"AdmissionReview","apiVersion":"admission.k8s.io/v1","request":{"uid":"705ab4f5-6393-11e8-b7cc-42010a800002",
         "kind":{"group":"gitopskafka.io","version":"v1alpha1","kind":"KafkaCluster"},"resource":{"group":"gitopskafka.io","version":"v1alpha1","resource":"kafkaclusters"},
         "requestKind":{"group":"gitopskafka.io","version":"v1alpha1","kind":"KafkaCluster"},"requestResource":{"group":"gitopskafka.io","version":"v1alpha1","resource":"kafkaclusters"},
         "name":"prod","namespace":"streaming","operation":"UPDATE",
         "userInfo":{"username":"ada","groups":["platform","system:authenticated"],"extra":{"authentication.kubernetes.io/credential-id":["X509SHA256=0f1e"]}},
         "object":{"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaCluster",
          "metadata":{"annotations":{"kubectl.kubernetes.io/last-applied-configuration":"{\"apiVersion\":\"gitopskafka.io/v1alpha1\"}\n"},"creationTimestamp":"2026-11-02T08:15:00Z","finalizers":["gitopskafka.io/teardown"],
           "generation":2,"managedFields":[{"apiVersion":"gitopskafka.io/v1alpha1","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{},"f:brokers":{".":{},"f:replicas":{}}}},"manager":"kubectl-client-side-apply","operation":"Update","time":"2026-11-02T08:20:00Z"}],
           "name":"prod","namespace":"streaming","resourceVersion":"4711","uid":"0b5b1a52-6f0e-4c0e-9d0b-0a3f3c1d2e4f"},
          "spec":{"version":"4.2.1","internalTls":false,"authorization":{"type":"none"},"listeners":[{"name":"plain","port":9092,"tls":false,"authentication":{"type":"none"} }],"controllers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"10Gi"}],"reclaimPolicy":"Retain"}},"brokers":{"replicas":4,"storage":{"volumes":[{"id":0,"size":"100Gi"}],"reclaimPolicy":"Retain"}},
           "listeners":[{"name":"plain","port":9092,"type":"internal","tls":false}],"config":{"default.replication.factor":3,"min.insync.replicas":2},"deletionProtection":false}},
         "oldObject":{"apiVersion":"gitopskafka.io/v1alpha1","kind":"KafkaCluster",
          "metadata":{"creationTimestamp":"2026-11-02T08:15:00Z","generation":1,"name":"prod","namespace":"streaming","resourceVersion":"4711","uid":"0b5b1a52-6f0e-4c0e-9d0b-0a3f3c1d2e4f"},
          "spec":{"version":"4.2.1","internalTls":false,"authorization":{"type":"none"},"listeners":[{"name":"plain","port":9092,"tls":false,"authentication":{"type":"none"} }],"controllers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"10Gi"}],"reclaimPolicy":"Retain"}},"brokers":{"replicas":3,"storage":{"volumes":[{"id":0,"size":"100Gi"}],"reclaimPolicy":"Retain"}},
           "listeners":[{"name":"plain","port":9092,"type":"internal","tls":false}],"config":{"default.replication.factor":3,"min.insync.replicas":2},"deletionProtection":false},
          "status":{"observedGeneration":1,"conditions":[{"type":"Ready","status":"True","reason":"Ready","message":"","lastTransitionTime":"2026-11-02T08:18:00Z"}],"replicas":3}},
         "dryRun":false,"options":{"kind":"PatchOptions","apiVersion":"meta.k8s.io/v1","fieldManager":"kubectl-client-side-apply","fieldValidation":"Strict"}}}
        """;

    public static string Create(string resource, string kind = "KafkaTopic") =>
        Review("CREATE", kind, resource, "null");

    public static string Update(string old, string resource, string kind = "KafkaTopic") =>
        Review("UPDATE", kind, resource, old);

    public static string Delete(string old, string kind = "KafkaTopic") => Review("DELETE", kind, "null", old);

    public static string Scale(int replicas) =>
        $$$$"""
            {"kind":"AdmissionReview","apiVersion":"admission.k8s.io/v1","request":{"uid":"{{{{Uid}}}}","kind":{"group":"autoscaling","version":"v1","kind":"Scale"},
             "resource":{"group":"gitopskafka.io","version":"v1alpha1","resource":"kafkaclusters"},"subResource":"scale","name":"prod","namespace":"streaming","operation":"UPDATE",
             "object":{"kind":"Scale","apiVersion":"autoscaling/v1","metadata":{"name":"prod","namespace":"streaming"},"spec":{"replicas":{{{{replicas}}}}}},"oldObject":null,"dryRun":false}}
            """;

    public static string Review(string operation, string kind, string resource, string old) =>
        $$$$"""
            {"kind":"AdmissionReview","apiVersion":"admission.k8s.io/v1","request":{"uid":"{{{{Uid}}}}","kind":{"group":"gitopskafka.io","version":"v1alpha1","kind":"{{{{kind}}}}"},
             "resource":{"group":"gitopskafka.io","version":"v1alpha1","resource":"{{{{kind.ToLowerInvariant()}}}}s"},"name":"orders","namespace":"streaming","operation":"{{{{operation}}}}",
             "userInfo":{"username":"ada","groups":["system:authenticated"]},"object":{{{{resource}}}},"oldObject":{{{{old}}}},"dryRun":false}}
            """;

    public static ReviewResponse Submit(string review, IRelatedResources? related = null) =>
        Submit(Encoding.UTF8.GetBytes(review), related);

    public static ReviewResponse Submit(byte[] review, IRelatedResources? related = null) =>
        Submit(related ?? NoRelatedResources.Instance, UpdatePreview.None, review);

    /// <summary>Submits a review, using the observed state for related resources and for the restart preview.</summary>
    public static ReviewResponse Submit(string review, ObservedState observed) =>
        Submit(Encoding.UTF8.GetBytes(review), observed);

    /// <inheritdoc cref="Submit(string, ObservedState)"/>
    public static ReviewResponse Submit(byte[] review, ObservedState observed) =>
        Submit(
            new LiveRelatedResources(observed),
            new UpdatePreview(() => observed, NullLogger<UpdatePreview>.Instance),
            review
        );

    private static ReviewResponse Submit(IRelatedResources related, UpdatePreview preview, byte[] review) =>
        new AdmissionReviewer(() => related, preview, new FakeTimeProvider()).Review(
            new ReadOnlySequence<byte>(review)
        );

    public static string Text(this ReviewResponse response) => Encoding.UTF8.GetString(response.Body.Span);

    public static JsonElement ResponseJson(this ReviewResponse response) =>
        JsonDocument.Parse(response.Body).RootElement.GetProperty("response");

    public static bool IsAllowed(this ReviewResponse response) =>
        response.ResponseJson().GetProperty("allowed").GetBoolean();

    public static string Message(this ReviewResponse response) =>
        response.ResponseJson().GetProperty("status").GetProperty("message").GetString()!;

    public static string[] Warnings(this ReviewResponse response) =>
        response.ResponseJson().TryGetProperty("warnings", out var warnings)
            ? [.. warnings.EnumerateArray().Select(warning => warning.GetString()!)]
            : [];
}
