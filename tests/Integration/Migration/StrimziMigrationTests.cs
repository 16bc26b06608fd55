using GitOpsKafka.Tests.Integration.Import;

namespace GitOpsKafka.Tests.Integration.Migration;

/// <summary>
/// Prepares a cluster as Strimzi would leave it. No Strimzi operator runs, so this class creates the status, the
/// Secrets and the objects in Kafka.
/// </summary>
public abstract class StrimziMigrationTests(MigrationServers servers, ITestOutputHelper output)
    : MigrationTests(servers, output)
{
    private const string ConnectSection = "Connect to Strimzi's cluster";

    private protected async Task InstallAsync(SecuredKafka kafka, ClusterOwner old)
    {
        await StrimziCrds.InstallAsync(
            Platform.Kubectl,
            ["Kafka", "KafkaNodePool", "KafkaTopic", "KafkaUser"],
            ResourcesOf(kafka.Address(SecuredListener.ScramSha512))
        );
        await CreateSecretAsync("legacy-cluster-ca-cert", "ca.crt", kafka.CaPem);
        await old.CreateTopicAsync(Topic, Partitions, Retention);
        await ReconcileUserAsync("billing", kafka, old);
    }

    /// <summary>Follows the section that creates the user for GitOpsKafka and the directory <c>adopted</c>.</summary>
    private protected async Task ConnectAsync(SecuredKafka kafka, ClusterOwner old)
    {
        (await Platform.Kubectl.ApplyAsync(Guide.YamlOf(ConnectSection), default)).EnsureSuccess();
        await ReconcileUserAsync("gitopskafka", kafka, old);
        await Guide.RunAsync(ConnectSection);
        await Guide.RunAsync(ConnectSection, index: 1, exitCode: 1);
    }

    protected Task<string> KubectlAsync(params string[] arguments) =>
        Platform.Kubectl.GetAsync(default, ["-n", "streaming", .. arguments]);

    private static string ResourcesOf(string address) =>
        $$"""
            apiVersion: kafka.strimzi.io/v1
            kind: Kafka
            metadata: {name: legacy, namespace: streaming}
            spec:
              kafka:
                version: 4.3.1
                listeners: [{name: scram, port: 9093, type: internal, tls: true, authentication: {type: scram-sha-512} }]
                authorization: {type: simple}
              entityOperator: {topicOperator: {}, userOperator: {} }
            status:
              listeners: [{name: scram, bootstrapServers: "{{address}}"}]
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaNodePool
            metadata: {name: controllers, namespace: streaming, labels: {strimzi.io/cluster: legacy} }
            spec: {replicas: 3, roles: [controller], storage: {type: ephemeral} }
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaNodePool
            metadata: {name: brokers, namespace: streaming, labels: {strimzi.io/cluster: legacy} }
            spec: {replicas: 3, roles: [broker], storage: {type: ephemeral} }
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaTopic
            metadata: {name: {{Topic}}, namespace: streaming, labels: {strimzi.io/cluster: legacy} }
            spec: {partitions: {{Partitions}}, replicas: 1, config: {retention.ms: {{Retention}} } }
            ---
            apiVersion: kafka.strimzi.io/v1
            kind: KafkaUser
            metadata: {name: billing, namespace: streaming, labels: {strimzi.io/cluster: legacy} }
            spec:
              authentication: {type: scram-sha-512}
              authorization:
                type: simple
                acls: [{resource: {type: topic, name: {{Topic}} }, operations: [Describe, Read]}]
            """;

    /// <summary>Creates the password, the Secret and the ACLs of a KafkaUser, as the User Operator does.</summary>
    private async Task ReconcileUserAsync(string name, SecuredKafka kafka, ClusterOwner old)
    {
        var user = JsonNode.Parse(await KubectlAsync("get", "kafkausers.kafka.strimzi.io", name, "-o", "json"))!;
        foreach (var acl in user["spec"]!["authorization"]!["acls"]!.AsArray())
        {
            var resource = acl!["resource"]!;
            var operations = acl["operations"]!.AsArray().GetValues<string>();
            await old.AllowAsync(name, (string)resource["type"]!, (string?)resource["name"], operations);
        }

        await kafka.SetScramPasswordAsync(name, SecuredKafka.PasswordOf(name));
        await CreateSecretAsync(name, "password", SecuredKafka.PasswordOf(name));
    }

    private Task<string> CreateSecretAsync(string name, string key, string value) =>
        KubectlAsync("create", "secret", "generic", name, $"--from-literal={key}={value}");
}
