using Amazon.Runtime;
using GitOpsKafka.Clients.Kafka.Connections.Tokens;

namespace GitOpsKafka.Backup.Storage;

/// <summary>
/// Translates create-only writes for Google Cloud Storage, which ignores <c>If-None-Match</c> on a write. It rejects
/// its own condition in a request that has <c>x-amz</c> headers, so the request also needs Google's signature.
/// Thread-safe. Source: https://cloud.google.com/storage/docs/request-preconditions.
/// </summary>
internal sealed class GoogleStorageHandler(Func<Task<ImmutableCredentials>> getCredentials, TimeProvider time)
    : DelegatingHandler
{
    /// <summary>Identifies the service under any other host name. A writer reads before its first write.</summary>
    private const string GoogleResponseHeader = "X-GUploader-UploadID";

    private volatile bool _hasGoogleResponded;

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var isGoogle =
            _hasGoogleResponded || request.RequestUri!.Host.EndsWith(".googleapis.com", StringComparison.Ordinal);
        if (isGoogle && request.Method == HttpMethod.Put && request.Headers.Remove("If-None-Match"))
            SignAsCreateOnly(request, await getCredentials());

        var response = await base.SendAsync(request, cancellationToken);
        if (response.Headers.Contains(GoogleResponseHeader))
            _hasGoogleResponded = true;
        return response;
    }

    private void SignAsCreateOnly(HttpRequestMessage request, ImmutableCredentials credentials)
    {
        var payloadHash = request.Headers.GetValues("x-amz-content-sha256").Single();
        var amazonHeaders = request
            .Headers.NonValidated.Select(header => header.Key)
            .Where(name => name.StartsWith("x-amz-", StringComparison.OrdinalIgnoreCase));
        foreach (var name in amazonHeaders.Append("Authorization").Append("Host").ToList())
            request.Headers.Remove(name);

        var signer = new SignatureV4("GOOG4", time.GetUtcNow(), region: "auto", service: "storage");
        var signed = new SortedDictionary<string, string>(StringComparer.Ordinal)
        {
            ["host"] = request.RequestUri!.Authority,
            ["x-goog-content-sha256"] = payloadHash,
            ["x-goog-date"] = signer.Timestamp,
            ["x-goog-if-generation-match"] = "0",
        };
        foreach (var (name, value) in signed)
            request.Headers.Add(name, value);

        var names = string.Join(';', signed.Keys);
        var lines = string.Concat(signed.Select(header => $"{header.Key}:{header.Value}\n"));
        var signature = signer.Sign(
            $"PUT\n{request.RequestUri.AbsolutePath}\n\n{lines}\n{names}\n{payloadHash}",
            credentials.SecretKey
        );
        request.Headers.TryAddWithoutValidation(
            "Authorization",
            $"{signer.Algorithm} Credential={credentials.AccessKey}/{signer.Scope}, SignedHeaders={names}, "
                + $"Signature={signature}"
        );
    }
}
