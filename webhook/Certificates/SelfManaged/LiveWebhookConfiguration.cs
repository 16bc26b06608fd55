using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Webhook.Certificates.SelfManaged;

/// <summary>
/// A validating or mutating webhook configuration: the addresses that API servers call and the CAs that they trust.
/// Immutable.
/// </summary>
/// <param name="Version">The resource version, which makes a write fail after a concurrent update.</param>
internal sealed record LiveWebhookConfiguration(ObjectKey Key, string Version, ImmutableArray<WebhookEntry> Webhooks)
{
    public static LiveWebhookConfiguration Of(KubeObject live) =>
        new(
            live.Key,
            live.ResourceVersion,
            live.At("webhooks") is { ValueKind: JsonValueKind.Array } webhooks
                ? [.. webhooks.EnumerateArray().Select(WebhookEntry.Of)]
                : []
        );

    /// <summary>Returns whether every caBundle contains the CA with this key ID.</summary>
    public bool Trusts(string? caKeyId) =>
        Webhooks.All(webhook => webhook.Trusted.Any(certificate => certificate.KeyId == caKeyId));

    /// <summary>Returns whether every caBundle contains exactly these CAs.</summary>
    public bool TrustsOnly(ImmutableArray<Certificate> trusted) =>
        Webhooks.All(webhook => webhook.Trusted.SequenceEqual(trusted));

    /// <summary>
    /// Returns an apply configuration that sets only the caBundles. Server-side apply merges the entries of
    /// <c>webhooks</c> by name.
    /// </summary>
    /// <param name="trusted">The CAs in PEM format.</param>
    public KubeObject WithCaBundle(string trusted)
    {
        var bundle = Convert.ToBase64String(Encoding.UTF8.GetBytes(trusted));
        var json = Key.Type.NewObject(new JsonObject { ["name"] = Key.Name, ["resourceVersion"] = Version });
        json["webhooks"] = new JsonArray([
            .. Webhooks.Select(webhook => new JsonObject
            {
                ["name"] = webhook.Name,
                ["clientConfig"] = new JsonObject { ["caBundle"] = bundle },
            }),
        ]);
        return KubeObject.Of(Key.Type, json);
    }
}

/// <summary>One webhook of a configuration.</summary>
/// <param name="Host">The name that API servers expect in the serving certificate.</param>
internal sealed record WebhookEntry(string Name, string Host, ImmutableArray<Certificate> Trusted)
{
    public static WebhookEntry Of(JsonElement webhook)
    {
        var client = webhook.GetProperty("clientConfig");
        var host = client.TryGetProperty("service", out var service)
            ? $"{service.GetProperty("name").GetString()}.{service.GetProperty("namespace").GetString()}.svc"
            : new Uri(client.GetProperty("url").GetString()!).Host;
        var bundle =
            client.TryGetProperty("caBundle", out var encoded) && encoded.TryGetBytesFromBase64(out var bytes)
                ? Encoding.UTF8.GetString(bytes)
                : null;
        return new WebhookEntry(webhook.GetProperty("name").GetString()!, host, Certificate.ReadAllOrEmpty(bundle));
    }
}
