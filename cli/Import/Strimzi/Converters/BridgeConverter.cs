using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts a KafkaBridge to a RestProxy.</summary>
internal static class BridgeConverter
{
    private const int DefaultPort = 8080;

    public static void Convert(Conversion conversion, StrimziResource bridge)
    {
        var spec = bridge.Spec;
        var client = new ClientConverter(conversion, bridge.Namespace, spec);
        if (client.KafkaName is null)
        {
            bridge.Skip(
                "a RestProxy needs a KafkaCluster in its namespace, and the address is not that of a Strimzi cluster "
                    + "there"
            );
            return;
        }

        spec["metricsConfig"].Drop("a RestProxy runs no JVM, and serves its own metrics at /metrics");
        spec["http"]["cors"].Drop("a RestProxy allows requests from all origins");
        var template = PodConverter.ConvertTemplate(spec["template"]["pod"], spec["template"]["bridgeContainer"]);
        var timeout = spec["consumer"]["timeoutSeconds"];
        if (timeout.Integer is not > 0)
            conversion.Note($"{bridge} keeps idle consumers. Its RestProxy deletes them after consumer.idleTimeout.");
        var json = client
            .ToReferences()
            .With(
                ("replicas", spec["replicas"].Copy()),
                ("sessionAffinity", spec["replicas"].Integer > 1 ? true : null),
                ("port", spec["http"]["port"].Copy() ?? DefaultPort),
                ("tls", spec["http"]["tls"]["certificateAndKey"].Copy()),
                // Strimzi's bridge does not authenticate its clients.
                ("authentication", Json.Object(("type", "none"))),
                (
                    "producer",
                    Json.Object(("config", ConvertConfig(spec["producer"], KarapaceEnvironment.ProducerSettings)))
                ),
                (
                    "consumer",
                    Json.Object(
                        ("config", ConvertConfig(spec["consumer"], KarapaceEnvironment.ConsumerSettings)),
                        ("idleTimeout", timeout.Integer > 0 ? timeout.As($"{timeout.Integer}s") : null)
                    )
                ),
                ("resources", PodConverter.ConvertResources(spec["resources"])),
                ("template", PodConverter.WithProbes(template, spec))
            );
        conversion.Add(RestProxy.KindName, bridge.Namespace, conversion.NameOf(bridge.Name), json, bridge);
        conversion.Note(
            $"{bridge} serves anonymous clients, and so does its RestProxy. To make them log in, set "
                + "spec.tls, set spec.authentication.type to kafka, and remove spec.userRef."
        );
        conversion.AddStep(
            $"Test the clients of {bridge} against its RestProxy, which implements Confluent's REST API v2. Strimzi's "
                + "API is similar, but not the same."
        );
    }

    private static JsonObject? ConvertConfig(InputField client, IReadOnlyDictionary<string, string> supported) =>
        Json.Map(client["config"].Entries(), entry =>
            supported.ContainsKey(entry.Name) ? entry.Copy() : entry.Drop("a RestProxy does not support this key")
        );
}
