namespace GitOpsKafka.Clients.Kafka.Connections.Tokens;

/// <summary>
/// Presigns GET requests for the path <c>/</c> with AWS Signature Version 4. The AWS SDK has this only in its internal
/// namespaces. Pure. Source: https://docs.aws.amazon.com/IAM/latest/UserGuide/reference_sigv-create-signed-request.html.
/// </summary>
internal sealed class AwsUrlSigner(AwsKeys keys, string region, string service)
{
    /// <returns>The URL, whose last parameter is the signature.</returns>
    public string Presign(
        string host,
        IEnumerable<KeyValuePair<string, string>> parameters,
        DateTimeOffset now,
        TimeSpan lifetime
    )
    {
        var signer = new SignatureV4("AWS4", now, region, service);
        var all = new Dictionary<string, string>(parameters, StringComparer.Ordinal)
        {
            ["X-Amz-Algorithm"] = signer.Algorithm,
            ["X-Amz-Credential"] = $"{keys.AccessKeyId}/{signer.Scope}",
            ["X-Amz-Date"] = signer.Timestamp,
            ["X-Amz-Expires"] = ((long)lifetime.TotalSeconds).ToString(CultureInfo.InvariantCulture),
            ["X-Amz-SignedHeaders"] = "host",
        };
        if (keys.SessionToken is { } session)
            all["X-Amz-Security-Token"] = session.Reveal();

        var query = string.Join(
            '&',
            all.OrderBy(pair => Uri.EscapeDataString(pair.Key), StringComparer.Ordinal)
                .Select(pair => $"{Uri.EscapeDataString(pair.Key)}={Uri.EscapeDataString(pair.Value)}")
        );
        var canonicalRequest = $"GET\n/\n{query}\nhost:{host}\n\nhost\n{SignatureV4.Hash("")}";
        var signature = signer.Sign(canonicalRequest, keys.SecretAccessKey.Reveal());
        return $"https://{host}/?{query}&X-Amz-Signature={signature}";
    }
}
