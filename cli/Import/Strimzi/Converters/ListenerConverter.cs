using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// Converts a listener. If a part of it is not supported, the new listener accepts fewer clients and never more.
/// </summary>
internal sealed class ListenerConverter(
    Conversion conversion,
    StrimziResource kafka,
    InputField listener,
    NodeConverter nodes
)
{
    public JsonObject? Convert()
    {
        var (type, external) = ConvertType();
        return Json.Object(
            ("name", listener["name"].Copy()),
            ("port", listener["port"].Copy()),
            ("type", type),
            ("tls", listener["tls"].Copy() ?? false),
            ("authentication", ConvertAuthentication(listener["authentication"])),
            ("external", external),
            ("networkPolicyPeers", listener["networkPolicyPeers"].Copy())
        );
    }

    private (JsonNode? Type, JsonObject? External) ConvertType()
    {
        var type = listener["type"];
        var access = new ExternalAccessConverter(conversion.Options, listener["configuration"], nodes);
        switch (type.Text)
        {
            case "internal":
                return (type.Copy(), null);
            case "nodeport" or "loadbalancer" or "cluster-ip":
                return (type.Copy(), access.Convert(isIngress: false));
            case "route":
            case "ingress" or "tlsroute" when access.HasIngressHosts:
                return (type.Copy(), access.Convert(isIngress: true));
            case "ingress" or "tlsroute":
                type.Drop("the bootstrap host or the host of a broker is missing, so the new listener is internal");
                return (null, null);
            default:
                type.Drop("the type is unknown, so the new listener is internal");
                return (null, null);
        }
    }

    private JsonObject? ConvertAuthentication(InputField authentication)
    {
        if (!authentication.Exists)
            return Json.Object(("type", "none"));
        var type = authentication["type"];
        if (type.Text is "tls" or "scram-sha-512")
            return Json.Object(("type", type.Text == "tls" ? type.As("mtls") : type.Copy()));
        if (ConvertCustom(authentication) is { } custom)
            return custom;
        // Strimzi's principal builder cannot read the tokens that Kafka's own validator has accepted.
        if (
            !StrimziLibraries.NeedsOAuth(StrimziLibraries.KeptPrincipalBuilder(conversion.Options, kafka))
            && new OAuthListenerConverter(conversion, kafka, listener).Convert() is { } oauth
        )
            return Json.Object(("type", type.As("oauth")), ("oauth", oauth));
        authentication.Drop(
            "its settings are incomplete, contain a secret or need --plugin-image; the new listener requires "
                + "scram-sha-512, so that it is not anonymous"
        );
        return Json.Object(("type", "scram-sha-512"));
    }

    /// <summary>Keeps all settings or none, because a missing one could admit more clients.</summary>
    private JsonObject? ConvertCustom(InputField authentication)
    {
        var (settings, sasl) = (authentication["listenerConfig"], authentication["sasl"]);
        if (
            authentication["type"].Text != "custom"
            || sasl.IsTrue != settings[CustomAuthentication.Mechanisms].Exists
            || !(sasl.IsTrue ? settings.Entries().Any(IsLoginModule) : settings["ssl.client.auth"].Text == "required")
            || !settings.Entries().All(CanKeep)
        )
            return null;
        var config = Json.Map(settings.Entries(), entry =>
            CustomAuthentication.IsManaged(entry.Name) ? entry.Drop(ConfigConverter.ManagedReason) : entry.Copy()
        );
        return Json.Object(("type", authentication["type"].Copy()), ("config", sasl.CarryTo(config)));
    }

    private static bool IsLoginModule(InputField setting) =>
        setting.Name.EndsWith(".sasl.jaas.config", StringComparison.Ordinal);

    /// <summary>The names of most of these settings suggest a secret, so only their values decide.</summary>
    private bool CanKeep(InputField setting) =>
        setting.Text is { } text
        && !LiteralSecrets.IsLikely(setting.Name, text)
        && !SuspectedSecrets.Contain("", text)
        && !CustomAuthentication.HasCredential(setting.Name, text)
        && StrimziLibraries.FindMissing(conversion.Options, setting) is null;
}
