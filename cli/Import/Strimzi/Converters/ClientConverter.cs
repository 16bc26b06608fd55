using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>Converts the connection of Kafka Connect or MirrorMaker to a Kafka cluster.</summary>
/// <param name="client">
/// An object with the fields <c>bootstrapServers</c>, <c>tls</c> and <c>authentication</c>.
/// </param>
internal sealed class ClientConverter(Conversion conversion, string @namespace, InputField client)
{
    private const string CaKey = "ca.crt";

    private InputField Authentication => client["authentication"];

    private InputField Type => Authentication["type"];

    private bool HasPassword => Type.Text is "plain" or "scram-sha-256" or "scram-sha-512";

    /// <summary>The name of the Strimzi cluster in the same namespace that the client connects to, or null.</summary>
    public string? KafkaName => ClusterReferences.KafkaNameAt(client["bootstrapServers"], @namespace);

    /// <summary>Whether the client connects to a cluster that this conversion replaces.</summary>
    public bool UsesConvertedCluster => conversion.Find(StrimziKinds.Kafka, @namespace, KafkaName) is not null;

    /// <summary>Converts a list of trusted certificates to the name and key of one Secret.</summary>
    public static JsonObject? ConvertTrust(InputField certificates)
    {
        if (certificates.Items() is not [var first, .. var others])
            return null;
        foreach (var other in others)
            other.Drop("only one Secret key can be referenced; put all CA certificates into the first one");
        var pattern = first["pattern"];
        var key = first["certificate"].Copy() ?? CaKey;
        if (IsClusterCa(first) && pattern.Text == "*.crt")
            pattern.CarryTo(key);
        pattern.Drop($"only one Secret key can be referenced, so the manifest uses {CaKey}");
        return Json.Object(("name", first["secretName"].Copy()), ("key", key));
    }

    /// <summary>
    /// Returns <c>clusterRef</c> and <c>userRef</c> for the cluster that replaces <see cref="KafkaName"/>.
    /// </summary>
    public JsonObject ToReferences() => new JsonObject().With(("clusterRef", ToClusterRef()), ("userRef", ToUserRef()));

    public JsonObject ToClusterRef()
    {
        var clusterRef = new JsonObject { ["name"] = client["bootstrapServers"].As(conversion.NameOf(KafkaName!)) };
        client["tls"].Drop("the client trusts the CA of the new cluster");
        foreach (var trusted in client["tls"]["trustedCertificates"].Items().Where(IsClusterCa))
        {
            if (trusted["certificate"].Or(trusted["pattern"]) is { Text: CaKey or "*.crt" } key)
                Carry(clusterRef, trusted["secretName"], key);
        }

        return clusterRef;
    }

    public JsonObject? ToUserRef()
    {
        var certificate = Authentication["certificateAndKey"];
        var password = Authentication["passwordSecret"];
        var name = Type.Text switch
        {
            "scram-sha-512" => Authentication["username"].Text,
            "tls" => UserWithSecret(certificate["secretName"].Text),
            _ => null,
        };
        if (name is null)
        {
            Authentication.Drop("create a KafkaUser of the type mtls or scram-sha-512, and reference it in userRef");
            return null;
        }

        var userRef = new JsonObject { ["name"] = name };
        if (Type.Text == "tls")
            Carry(userRef, Type, certificate["secretName"], certificate["certificate"], certificate["key"]);
        else
            Carry(userRef, Type, Authentication["username"], password["secretName"], password["password"]);
        return userRef;
    }

    /// <summary>Returns the fields of a KafkaConnect that keeps connecting to the same address.</summary>
    public JsonObject ToConnectFields()
    {
        var trust = ConvertTrust(client["tls"]["trustedCertificates"]);
        if (trust is null && client["tls"].Exists)
        {
            // Without trusted certificates, the workers would connect without TLS.
            const string Secret = "kafka-ca";
            client["tls"].Drop($"the workers need a CA; store it under the key {CaKey} in a Secret named {Secret}");
            trust = Json.Object(("name", Secret), ("key", CaKey));
        }

        return new JsonObject().With(
            ("bootstrapServers", client["bootstrapServers"].Copy()),
            ("trustedCertificates", Json.Object(("secretKeyRef", trust))),
            ("authentication", KeepCleartext(ConvertConnectAuthentication(), hasTls: trust is not null))
        );
    }

    /// <summary>Returns the <c>spec.connection</c> of an ExternalKafkaCluster.</summary>
    /// <param name="secret">The name of the Secret that the user must create for the credentials.</param>
    public JsonObject? ToConnection(string secret)
    {
        var tls = client["tls"].Exists ? client["tls"].CarryTo(new JsonObject()) : null;
        return Json.Object(
            ("bootstrapServers", client["bootstrapServers"].Copy()),
            ("tls", tls?.With(("caSecretRef", ConvertTrust(client["tls"]["trustedCertificates"])))),
            ("authentication", KeepCleartext(ConvertConnectionAuthentication(secret), hasTls: tls is not null))
        );
    }

    /// <summary>States in the manifest that a client continues to send its credentials without TLS.</summary>
    public static JsonObject? KeepCleartext(JsonObject? authentication, bool hasTls) =>
        hasTls ? authentication : authentication?.With(("allowCleartext", true));

    private static bool IsClusterCa(InputField trusted) =>
        trusted["secretName"].Text?.EndsWith("-cluster-ca-cert", StringComparison.Ordinal) == true;

    private static void Carry(JsonNode output, params ReadOnlySpan<InputField> fields)
    {
        foreach (var field in fields)
            field.CarryTo(output);
    }

    /// <summary>Returns the user whose credential is in the Secret. By default, both have the same name.</summary>
    private string? UserWithSecret(string? secret) =>
        conversion
            .All(StrimziKinds.User)
            .FirstOrDefault(user =>
                user.Namespace == @namespace && UserConverter.StrimziSecretOf(conversion, user) == secret
            )
            ?.Name
        ?? secret;

    private JsonObject? ConvertConnectAuthentication()
    {
        if (Type.Text == "tls")
            return Json.Object(
                ("type", Type.As("mtls")),
                ("certificateAndKey", Authentication["certificateAndKey"].Copy())
            );
        if (!HasPassword)
        {
            Authentication.Drop("the workers support the types mtls, scram-sha-256, scram-sha-512 and plain");
            return null;
        }

        // Despite its name, the field "password" is a key of the Secret.
        var secret = Authentication["passwordSecret"];
        return Json.Object(
            ("type", Type.Copy()),
            ("username", Authentication["username"].Copy()),
            ("password", Json.SecretValue(secret["secretName"].Copy(), secret["password"].As(secret["password"].Text)))
        );
    }

    private JsonObject? ConvertConnectionAuthentication(string secret)
    {
        var isOAuth = Type.Text == "oauth" && Authentication["clientSecret"].Exists;
        if (Type.Text != "tls" && !HasPassword && !isOAuth)
        {
            Authentication.Drop("set spec.connection.authentication of the ExternalKafkaCluster");
            return null;
        }

        var keys =
            isOAuth ? "clientId and clientSecret"
            : HasPassword ? "username and password"
            : "tls.crt and tls.key";
        Authentication.Drop($"the connection reads only the keys {keys} of the Secret {secret}");
        conversion.AddStep($"Create the Secret {@namespace}/{secret} with the keys {keys}.");
        var oauth = Json.Object(
            ("tokenEndpoint", Authentication["tokenEndpointUri"].Copy()),
            ("scope", Authentication["scope"].Copy()),
            ("audience", Authentication["audience"].Copy()),
            ("extensions", Authentication["saslExtensions"].Copy()),
            ("caSecretRef", ConvertTrust(Authentication["tlsTrustedCertificates"]))
        );
        return Json.Object(
            ("type", Type.Text == "tls" ? Type.As("mtls") : Type.Copy()),
            ("secretRef", Json.Object(("name", secret))),
            ("oauth", oauth)
        );
    }
}
