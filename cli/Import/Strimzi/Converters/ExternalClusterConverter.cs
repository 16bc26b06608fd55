using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts a Kafka to an ExternalKafkaCluster that connects to one of its listeners.</summary>
internal sealed class ExternalClusterConverter(Conversion conversion, StrimziResource kafka)
{
    private const string KeptReason = "Strimzi continues to run the cluster";

    public void Convert()
    {
        var listener = kafka
            .Spec["kafka"]["listeners"]
            .Items()
            .Where(listener => AddressOf(listener) is not null)
            .OrderBy(listener => listener["authentication"].Exists && !HasSupportedAuthentication(listener))
            .ThenByDescending(HasSupportedAuthentication)
            .ThenByDescending(listener => listener["type"].Text == "internal")
            .ThenByDescending(listener => listener["tls"].IsTrue)
            .FirstOrDefault();
        if (listener is null)
        {
            throw new CommandException(
                $"{kafka.LocationOf(kafka.Root)}{kafka} has no listener with a known address; add an internal "
                    + "listener, or omit --file to read the addresses from the Kubernetes cluster"
            );
        }

        var address = AddressOf(listener);
        var tls = ConvertTls(listener);
        var authentication = ConvertAuthentication(listener["authentication"]);
        var connection = new JsonObject().With(
            ("bootstrapServers", address),
            ("tls", tls),
            ("authentication", ClientConverter.KeepCleartext(authentication, hasTls: tls is not null))
        );
        kafka.Spec.Drop($"{KeptReason}; GitOpsKafka connects to its listener {listener["name"].Text}");
        foreach (var pool in conversion.ChildrenOf(kafka, StrimziKinds.NodePool))
            pool.Skip(KeptReason);

        // The Topic Operator and the User Operator revert what another tool changes, so writing must be a decision.
        var spec = Json.Object(
            ("connection", connection),
            ("clusterId", kafka.Status["clusterId"].Text),
            ("mode", "Observe"),
            ("deletionDelay", DeletionDelays.Recommended)
        );
        conversion.Add(ExternalKafkaCluster.KindName, kafka.Namespace, kafka.Name, spec, kafka);
        conversion.Note(
            "The clusters are in Observe mode. Before you set Manage, or delete a KafkaTopic, KafkaUser or "
                + "KafkaConnector of Strimzi, stop Strimzi from managing them; see "
                + "'gitopskafka docs guides/migration.md#keep-strimzis-brokers'."
        );
    }

    private static bool HasSupportedAuthentication(InputField listener) =>
        listener["authentication"]["type"].Text is "tls" or "scram-sha-512";

    private string? AddressOf(InputField listener)
    {
        var status = kafka
            .Status["listeners"]
            .Items()
            .FirstOrDefault(item => item["name"].Text == listener["name"].Text);
        if (status?["bootstrapServers"].Text is { Length: > 0 } reported)
            return reported;
        return (listener["type"].Text, listener["configuration"]["bootstrap"]["host"].Text) switch
        {
            ("internal", _) => $"{kafka.Name}-kafka-bootstrap.{kafka.Namespace}.svc:{listener["port"].Text}",
            ("ingress" or "route" or "tlsroute", { } host) => $"{host}:443",
            _ => null,
        };
    }

    private JsonObject? ConvertTls(InputField listener)
    {
        if (!listener["tls"].IsTrue)
            return null;
        if (!listener["configuration"]["brokerCertChainAndKey"].Exists)
            return Json.Object(
                ("caSecretRef", Json.Object(("name", $"{kafka.Name}-cluster-ca-cert"), ("key", "ca.crt")))
            );
        conversion.AddStep(
            $"The listener of {kafka} has a user-provided certificate. Unless a public CA issued it, set "
                + "spec.connection.tls.caSecretRef."
        );
        return [];
    }

    private JsonObject? ConvertAuthentication(InputField authentication)
    {
        var type = authentication["type"];
        if (type.Text is not ("tls" or "scram-sha-512"))
        {
            if (authentication.Exists)
                conversion.AddStep($"Set spec.connection.authentication to the credentials of a client of {kafka}.");
            return null;
        }

        var secret = $"{kafka.Name}-gitopskafka";
        conversion.AddStep(
            $"Create a {type.Text} user for GitOpsKafka in {kafka}, and store its credential in the Secret "
                + $"{kafka.Namespace}/{secret} with the keys "
                + (type.Text == "tls" ? "tls.crt and tls.key." : "username and password.")
        );
        return Json.Object(
            ("type", type.Text == "tls" ? "mtls" : type.Text),
            ("secretRef", Json.Object(("name", secret)))
        );
    }
}
