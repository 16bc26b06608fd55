using System.Globalization;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Certificates;

/// <summary>The annotations on certificate Secrets.</summary>
public static class CertificateAnnotations
{
    /// <summary>
    /// The annotation on a key Secret that counts the CAs of this kind that the cluster has had, starting at 1.
    /// </summary>
    public const string Generation = MetadataKeys.Prefix + "ca-generation";

    /// <summary>The annotation on a key Secret that records the last rotation request that was handled.</summary>
    public const string HandledRequest = MetadataKeys.Prefix + "ca-rotated-for";

    /// <summary>
    /// On a trust Secret, the time at which a CA was last added. On a Secret with node certificates, the time at which
    /// the trusted cluster CAs last changed.
    /// </summary>
    public const string TrustedSince = MetadataKeys.Prefix + "ca-trusted-since";

    /// <returns><see cref="DateTimeOffset.MinValue"/> if the Secret has no valid annotation.</returns>
    public static DateTimeOffset ReadTrustedSince(KubeObject? secret) =>
        DateTimeOffset.TryParse(
            secret?.Annotation(TrustedSince),
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var since
        )
            ? since
            : DateTimeOffset.MinValue;

    /// <summary>Formats a time for these annotations.</summary>
    public static string FormatTime(DateTimeOffset time) =>
        time.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);
}
