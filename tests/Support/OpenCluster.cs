using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Support;

/// <summary>Writes the choices of a KafkaCluster for the tests whose subject is neither security nor storage.</summary>
internal static class OpenCluster
{
    public const string Listener = "{name: plain, port: 9092, tls: false, authentication: {type: none} }";

    /// <summary>The fields of an open cluster, as entries of a YAML flow mapping.</summary>
    public const string Fields = $"internalTls: false, authorization: {{type: none}}, listeners: [{Listener}]";

    /// <summary>The lines of a spec that has no internal TLS and no authorizer. The caller adds the listeners.</summary>
    public const string LinesWithoutListeners = "  internalTls: false\n  authorization: {type: none}\n";

    /// <summary>The fields of an open cluster, as lines of its spec.</summary>
    public const string Lines = $"{LinesWithoutListeners}  listeners: [{Listener}]\n";

    /// <summary>Returns a spec as JSON, with the open or ephemeral choice for each required field that it omits.</summary>
    /// <param name="spec">A YAML flow mapping, or JSON.</param>
    public static string Complete(string spec) => Complete(YamlFiles.Parse(spec)).ToJsonString();

    /// <summary>Adds the open or ephemeral choice for each required field that a spec omits, and returns the spec.</summary>
    public static JsonNode Complete(JsonNode spec)
    {
        JsonNode?[] roles = [spec["brokers"], spec["controllers"], spec["zookeeper"], .. ItemsOf(spec["brokerPools"])];
        foreach (var role in roles.OfType<JsonObject>())
            role["storage"] ??= new JsonObject { ["ephemeral"] = true };

        spec["internalTls"] ??= false;
        spec["authorization"] ??= None();
        spec["listeners"] ??= new JsonArray(YamlFiles.Parse(Listener));
        foreach (var listener in ItemsOf(spec["listeners"]).OfType<JsonObject>())
        {
            listener["tls"] ??= false;
            listener["authentication"] ??= None();
        }

        return spec;
    }

    /// <summary>Returns the value that turns off authorization or authentication.</summary>
    public static JsonObject None() => new() { ["type"] = "none" };

    private static JsonArray ItemsOf(JsonNode? list) => list?.AsArray() ?? [];
}
