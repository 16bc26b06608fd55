namespace GitOpsKafka.Core.Certificates;

/// <summary>The annotations on certificate Secrets.</summary>
public static class CertificateAnnotations
{
    /// <summary>
    /// The annotation on a key Secret with the last rotation request that was handled. The webhook has no records, so
    /// its Secret has all of them, one per line.
    /// </summary>
    public const string HandledRequests = MetadataKeys.Prefix + "ca-rotated-for";

    /// <summary>
    /// On a trust Secret, the time at which a CA was last added. On a Secret with node certificates, the time at which
    /// the trusted cluster CAs last changed.
    /// </summary>
    public const string TrustedSince = MetadataKeys.Prefix + "ca-trusted-since";

    /// <returns><see cref="DateTimeOffset.MinValue"/> if the Secret has no valid annotation.</returns>
    public static DateTimeOffset ReadTrustedSince(KubeObject? secret) =>
        TimeText.TryParse(secret?.Annotation(TrustedSince)) ?? DateTimeOffset.MinValue;

    /// <summary>Formats a time for these annotations.</summary>
    public static string FormatTime(DateTimeOffset time) =>
        time.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    /// <param name="handled">The value of <see cref="HandledRequests"/>.</param>
    public static bool IsHandled(string? handled, string request) =>
        handled is not null && $"\n{handled}\n".Contains($"\n{request}\n", StringComparison.Ordinal);

    /// <summary>Returns the value of <see cref="HandledRequests"/> after a rotation.</summary>
    /// <param name="request">Null if the rotation was not requested.</param>
    public static string? AddHandled(string? handled, string? request)
    {
        if (request is null || IsHandled(handled, request))
            return handled;
        return handled is null ? request : $"{handled}\n{request}";
    }
}
