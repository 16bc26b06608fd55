using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters;

/// <summary>
/// Converts the OAuth settings of a listener. Version <c>v1beta2</c> has the authentication type <c>oauth</c>, and
/// <c>v1</c> has the same settings as JAAS options of the type <c>custom</c>.
/// </summary>
internal sealed partial class OAuthListenerConverter(Conversion conversion, StrimziResource kafka, InputField listener)
{
    private const string DefaultAudience = "kafka";

    private const string RestrictionReason =
        "Kafka's own token validator cannot check further claims, add a prefix to user names or read them from a nested "
        + "claim; the new listener requires scram-sha-512 until you configure authentication.oauth";

    private InputField Authentication => listener["authentication"];

    /// <summary>
    /// Returns whether a listener uses OAuth, even if its settings cannot be converted. A custom listener names OAuth
    /// in its mechanisms, or in the callback handler that accepts tokens through SASL PLAIN.
    /// </summary>
    public static bool AcceptsTokens(InputField listener) =>
        listener["authentication"]["type"].Text switch
        {
            "oauth" => true,
            "custom" => listener["authentication"]
                ["listenerConfig"]
                .Children.Any(setting => setting.Text?.Contains("oauth", StringComparison.OrdinalIgnoreCase) == true),
            _ => false,
        };

    /// <returns>
    /// Null if the listener does not validate tokens with the keys of a JWKS endpoint, or restricts them further.
    /// </returns>
    public JsonObject? Convert() =>
        Authentication["type"].Text switch
        {
            "oauth" => ConvertFields(),
            "custom" when Authentication["sasl"].IsTrue => ConvertJaasOptions(),
            _ => null,
        };

    private JsonObject? ConvertFields()
    {
        if (!Authentication["jwksEndpointUri"].Exists || !Authentication["validIssuerUri"].Exists)
            return null;
        if (
            Authentication["customClaimCheck"].Or(Authentication["userNamePrefix"]).Exists
            || IsNested(Authentication["userNameClaim"].Text)
        )
        {
            Authentication.Drop(RestrictionReason);
            return null;
        }

        Authentication.Drop("Kafka's own token validator does not have this option");
        var checkAudience = Authentication["checkAudience"];
        var audience = checkAudience.IsTrue ? checkAudience.CarryTo(Authentication["clientId"].Copy()) : null;
        return Json.Object(
            ("issuer", Authentication["validIssuerUri"].Copy()),
            ("jwksUrl", Authentication["jwksEndpointUri"].Copy()),
            ("audiences", Json.List(audience ?? RequireAudience())),
            ("userNameClaim", Authentication["userNameClaim"].Copy()),
            ("caSecretRef", ClientConverter.ConvertTrust(Authentication["tlsTrustedCertificates"])),
            ("reauthenticationSeconds", Authentication["maxSecondsWithoutReauthentication"].Copy())
        );
    }

    private JsonObject? ConvertJaasOptions()
    {
        var jaas = Authentication["listenerConfig"]["oauthbearer.sasl.jaas.config"];
        var options = JaasOption()
            .Matches(jaas.Text ?? "")
            .ToLookup(option => option.Groups["name"].Value, option => option.Groups["value"].Value);
        if (!options.Contains("oauth.jwks.endpoint.uri") || !options.Contains("oauth.valid.issuer.uri"))
            return null;
        if (RestrictingOption().IsMatch(jaas.Text!) || options["oauth.username.claim"].Any(IsNested))
        {
            Authentication.Drop(RestrictionReason);
            return null;
        }

        jaas.Drop("only the issuer, the JWKS endpoint, the audience and the user name claim are converted");
        Authentication.Drop("GitOpsKafka configures Kafka's own token validator from authentication.oauth");
        var audience = options["oauth.check.audience"].Contains("true") ? Option("oauth.client.id") : null;
        return Authentication["sasl"]
            .CarryTo(
                Json.Object(
                    ("issuer", Option("oauth.valid.issuer.uri")),
                    ("jwksUrl", Option("oauth.jwks.endpoint.uri")),
                    ("audiences", Json.List(audience ?? RequireAudience())),
                    ("userNameClaim", Option("oauth.username.claim"))
                )
            );

        // The JAAS entry has further options, so it stays in the report instead of counting as converted.
        JsonNode? Option(string name) => InputField.Absent.As(options[name].FirstOrDefault());
    }

    /// <summary>Strimzi reads a claim name such as <c>['user'].['id']</c> as a path.</summary>
    private static bool IsNested(string? claim) => claim?.StartsWith('[') == true;

    private JsonNode RequireAudience()
    {
        conversion.AddStep(
            $"The listener {listener["name"].Text} of {kafka} did not check the audience of tokens, which GitOpsKafka "
                + $"requires. Replace \"{DefaultAudience}\" in its authentication.oauth.audiences with your audience."
        );
        return DefaultAudience;
    }

    [GeneratedRegex(@"(?<![\w.])(?<name>oauth\.[a-z.]+)\s*=\s*""(?<value>[^""]*)""", RegexOptions.ExplicitCapture)]
    private static partial Regex JaasOption();

    [GeneratedRegex(@"oauth\.(custom\.claim\.check|username\.prefix)\s*=", RegexOptions.ExplicitCapture)]
    private static partial Regex RestrictingOption();
}
