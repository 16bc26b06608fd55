using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Users;

/// <summary>Reads single fields of a live <see cref="KafkaUserStatus"/>.</summary>
public static class UserStatusExtensions
{
    extension(KubeObject user)
    {
        /// <summary>Unlike <c>HasCertificate</c>, it stays true if the Secret is deleted.</summary>
        public bool WasIssuedCertificate =>
            user.Status.HasCertificate
            || (user.Status.UserName is not null && user.At("spec", "authentication")?.Text("type") == "mtls");

        /// <summary>Returns the value of <see cref="MetadataKeys.Rotate"/>, unless it is an earlier one.</summary>
        /// <param name="declared">The value in a manifest, which replaces the live one; null for none.</param>
        public string? FindRotationValue(string? declared = null) =>
            (declared ?? user.Annotation(MetadataKeys.Rotate)) is { } value
            && !user.At("status", "earlierRotations").Items().Any(earlier => earlier.ValueEquals(value))
                ? value
                : null;
    }

    extension(KafkaUser user)
    {
        /// <summary>Returns the value of <see cref="MetadataKeys.Rotate"/>, unless it is an earlier one.</summary>
        public string? FindRotationValue() =>
            user.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Rotate) is { } value
            && user.Status?.EarlierRotations?.Contains(value) != true
                ? value
                : null;
    }

    extension(LiveStatus status)
    {
        public string? UserName => status.Text("userName");

        public string? Secret => status.Text("secret");

        public string? Rotation => status.Text("rotation");

        public int? PasswordRevision => status.Number("passwordRevision");

        public bool HasCertificate => status.Text("certificateExpiry") is not null;
    }
}
