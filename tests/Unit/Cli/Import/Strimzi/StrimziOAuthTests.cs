using GitOpsKafka.Cli.Import;

namespace GitOpsKafka.Tests.Unit.Cli.Import.Strimzi;

/// <summary>Tests that a converted cluster gives the holder of a token no more access than Strimzi did.</summary>
public sealed class StrimziOAuthTests
{
    private const string Issuer = "https://login.example.com";

    [Theory]
    [InlineData("""{"type": "oauth", "introspectionEndpointUri": "https://login.example.com/check"}""", true)]
    [InlineData("""{"type": "custom", "listenerConfig": {"sasl.enabled.mechanisms": "OAUTHBEARER"}}""", true)]
    [InlineData(
        """
            {"type": "custom", "listenerConfig": {"sasl.enabled.mechanisms": "PLAIN",
             "plain.sasl.server.callback.handler.class":
               "io.strimzi.kafka.oauth.server.plain.JaasServerOauthOverPlainValidatorCallbackHandler"}}
            """,
        true
    )]
    [InlineData("""{"type": "custom", "listenerConfig": {"sasl.enabled.mechanisms": "GSSAPI"}}""", false)]
    [InlineData("""{"type": "custom"}""", false)]
    public void Certificate_stays_a_super_user_only_if_no_listener_accepts_tokens(string authentication, bool hasTokens)
    {
        var result = ConvertWithListener(JsonNode.Parse(authentication)!);

        var cluster = ClusterOf(result);
        var superUsers = cluster["authorization"]!["superUsers"]!.AsArray().Select(user => (string?)user);
        Assert.Equal(hasTokens ? ["operations"] : ["admin", "operations"], superUsers);
        Assert.Equal(hasTokens, result.Notes.Exists(note => note.Contains("a certificate and a token")));
    }

    [Theory]
    [InlineData("userNameClaim", "preferred_username", "oauth")]
    [InlineData("userNameClaim", "['user'].['id']", "scram-sha-512")]
    [InlineData("userNamePrefix", "partner-", "scram-sha-512")]
    public void Oauth_listener_is_converted_only_if_user_names_stay_the_same(string field, string value, string type)
    {
        var authentication = new JsonObject
        {
            ["type"] = "oauth",
            ["validIssuerUri"] = Issuer,
            ["jwksEndpointUri"] = $"{Issuer}/certs",
            [field] = value,
        };

        Assert.Equal(type, ConvertAuthenticationType(authentication));
    }

    [Theory]
    [InlineData("oauth.username.claim=\"preferred_username\"", "oauth")]
    [InlineData("oauth.username.claim=\"['user'].['id']\"", "scram-sha-512")]
    [InlineData("oauth.username.prefix=partner", "scram-sha-512")]
    [InlineData("oauth.custom.claim.check = \"@.team == 'shop'\"", "scram-sha-512")]
    public void Custom_listener_is_converted_only_if_no_jaas_option_restricts_tokens(string option, string type)
    {
        var jaas =
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required "
            + $"oauth.valid.issuer.uri=\"{Issuer}\" oauth.jwks.endpoint.uri=\"{Issuer}/certs\" {option};";
        var authentication = new JsonObject
        {
            ["type"] = "custom",
            ["sasl"] = true,
            ["listenerConfig"] = new JsonObject { ["oauthbearer.sasl.jaas.config"] = jaas },
        };

        Assert.Equal(type, ConvertAuthenticationType(authentication));
    }

    [Fact]
    public void Mirror_from_an_oauth_source_gets_a_step_that_allows_the_token_endpoint()
    {
        var objects = StrimziSamples.ReadObjects("mirror");
        var mirrorMaker = objects.First(json => (string?)json["kind"] == "KafkaMirrorMaker2");
        mirrorMaker["spec"]!["mirrors"]![0]!["source"]!["authentication"] = JsonNode.Parse(
            $$"""
            {"type": "oauth", "tokenEndpointUri": "{{Issuer}}/token", "clientId": "mirror",
             "clientSecret": {"secretName": "eu", "key": "secret"} }
            """
        );

        var steps = StrimziSamples.Convert(objects, "new").NextSteps;

        Assert.Single(steps, step => step.Text.Contains("oauthbearer.allowed.urls"));
    }

    private static string? ConvertAuthenticationType(JsonNode authentication) =>
        (string?)ClusterOf(ConvertWithListener(authentication))["listeners"]![0]!["authentication"]!["type"];

    /// <summary>Replaces the authentication of the first listener, in a cluster with the super user CN=admin.</summary>
    private static ImportResult ConvertWithListener(JsonNode authentication)
    {
        var objects = StrimziSamples.ReadObjects("kraft");
        objects[0]["spec"]!["kafka"]!["listeners"]![0]!["authentication"] = authentication;
        return StrimziSamples.Convert(objects, "new");
    }

    private static JsonObject ClusterOf(ImportResult result) =>
        result.Manifests.Single(manifest => manifest.Name == "orders-new").Spec;
}
