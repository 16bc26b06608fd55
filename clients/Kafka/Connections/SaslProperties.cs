using System.Text.RegularExpressions;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>
/// Reads the SASL properties of Java clients and of librdkafka clients, including the options of the login modules of
/// Strimzi and of Amazon MSK. Thread-safe.
/// </summary>
internal static partial class SaslProperties
{
    public const string MskIam = "AWS_MSK_IAM";

    private const string ExtensionPrefix = "extension_";

    /// <exception cref="ConnectionException">The mechanism is not supported, or its credentials are missing.</exception>
    public static SaslSettings Read(PropertyValues values, string bootstrapServers)
    {
        var jaas = new PropertyValues(values.Find("sasl.jaas.config") is { } text ? JaasOptions.Parse(text) : []);
        var name = values.Find("sasl.mechanism", "sasl.mechanisms");
        var mechanism = name?.ToUpperInvariant();
        return mechanism switch
        {
            SaslSettings.Plain or SaslSettings.ScramSha256 or SaslSettings.ScramSha512 => ReadPassword(
                mechanism,
                values,
                jaas
            ),
            SaslSettings.OAuthBearer when !HasMskHandler(values) => ReadOAuth(values, jaas),
            SaslSettings.OAuthBearer or MskIam => ReadMskIam(values, jaas, bootstrapServers),
            _ => throw PropertyValues.Invalid(
                $"sasl.mechanism is {(name is null ? "not set" : $"\"{name}\"")}; use PLAIN, SCRAM-SHA-256, "
                    + $"SCRAM-SHA-512, OAUTHBEARER or {MskIam}"
            ),
        };
    }

    private static SaslSettings.UserPassword ReadPassword(string mechanism, PropertyValues values, PropertyValues jaas)
    {
        if (jaas.Has("tokenauth", "true"))
            throw PropertyValues.Invalid("delegation tokens are not supported; use the password of a user");
        var user = values.FindExact("sasl.username") ?? jaas.FindExact("username");
        var password = values.FindExact("sasl.password") ?? jaas.FindExact("password");
        return user is not null && password is not null
            ? new SaslSettings.UserPassword(mechanism, user, new SensitiveText(password))
            : throw PropertyValues.Invalid(
                "SASL needs credentials; set sasl.username and sasl.password, or sasl.jaas.config"
            );
    }

    private static SaslSettings.OAuth ReadOAuth(PropertyValues values, PropertyValues jaas)
    {
        var endpoint = values.Find("sasl.oauthbearer.token.endpoint.url") ?? jaas.Find("oauth.token.endpoint.uri");
        if (!Uri.TryCreate(endpoint, UriKind.Absolute, out var url) || url.Scheme is not ("https" or "http"))
            throw PropertyValues.Invalid("set sasl.oauthbearer.token.endpoint.url to the URL of the token endpoint");
        var id = values.Find("sasl.oauthbearer.client.id", "sasl.oauthbearer.client.credentials.client.id")
            ?? jaas.Find("clientId", "oauth.client.id");
        var secret = values.Find("sasl.oauthbearer.client.secret", "sasl.oauthbearer.client.credentials.client.secret")
            ?? jaas.Find("clientSecret", "oauth.client.secret");
        if (id is null || secret is null)
        {
            throw PropertyValues.Invalid(
                "OAUTHBEARER needs client credentials; set sasl.oauthbearer.client.id and "
                    + "sasl.oauthbearer.client.secret, or clientId and clientSecret in sasl.jaas.config"
            );
        }

        return new SaslSettings.OAuth(url, id, new SensitiveText(secret))
        {
            Scope = values.Find("sasl.oauthbearer.scope") ?? jaas.Find("scope", "oauth.scope"),
            Audience = values.Find("sasl.oauthbearer.audience") ?? jaas.Find("oauth.audience"),
            Extensions = ReadExtensions(values, jaas),
            CaPem = TlsProperties.ReadCa(values, "https.ca")
                ?? TlsProperties.ReadTruststore(jaas, "ssl.truststore")
                ?? TlsProperties.ReadTruststore(jaas, "oauth.ssl.truststore"),
        };
    }

    private static SaslExtensions ReadExtensions(PropertyValues values, PropertyValues jaas)
    {
        var extensions = jaas
            .All.Where(option => option.Key.StartsWith(ExtensionPrefix, StringComparison.Ordinal))
            .ToDictionary(
                option => option.Key[ExtensionPrefix.Length..],
                option => option.Value,
                StringComparer.Ordinal
            );
        foreach (var pair in values.Find("sasl.oauthbearer.extensions")?.Split(',') ?? [])
        {
            var parts = pair.Split('=', 2, StringSplitOptions.TrimEntries);
            extensions[parts[0]] = parts.ElementAtOrDefault(1) ?? "";
        }

        foreach (var (name, value) in extensions)
        {
            if (SaslExtensions.FindProblem(name, value) is { } problem)
                throw PropertyValues.Invalid($"the SASL extension \"{name}\" {problem}");
        }

        return new SaslExtensions(extensions);
    }

    private static bool HasMskHandler(PropertyValues values) =>
        values.Find("sasl.login.callback.handler.class", "sasl.client.callback.handler.class") is { } handler
        && handler.StartsWith("software.amazon.msk.", StringComparison.Ordinal);

    private static SaslSettings.AwsIam ReadMskIam(PropertyValues values, PropertyValues jaas, string bootstrapServers)
    {
        // Ignoring these options would authenticate as another identity than the user expects.
        if (jaas.Find("awsProfileName", "awsRoleArn") is not null)
        {
            throw PropertyValues.Invalid(
                "awsProfileName and awsRoleArn in sasl.jaas.config are not supported; remove them, and select a "
                    + "profile with the environment variable AWS_PROFILE"
            );
        }

        var region = values.Find("aws.region") ?? MskHost().Match(bootstrapServers).Groups["region"].Value;
        if (!Region().IsMatch(region))
            throw PropertyValues.Invalid("set aws.region to the region of the MSK cluster, such as eu-west-1");
        var session = values.Find("aws.session.token") is { } token ? new SensitiveText(token) : null;
        return (values.Find("aws.access.key.id"), values.Find("aws.secret.access.key")) switch
        {
            (null, null) => new SaslSettings.AwsIam(region, Keys: null),
            ({ } id, { } secret) => new SaslSettings.AwsIam(
                region,
                new AwsKeys(id, new SensitiveText(secret), session)
            ),
            _ => throw PropertyValues.Invalid("set both aws.access.key.id and aws.secret.access.key, or neither"),
        };
    }

    [GeneratedRegex(@"\.kafka(-serverless)?\.(?<region>[a-z0-9-]+)\.amazonaws\.com", RegexOptions.ExplicitCapture)]
    private static partial Regex MskHost();

    [GeneratedRegex(AwsRegion.Pattern, RegexOptions.ExplicitCapture)]
    private static partial Regex Region();
}
