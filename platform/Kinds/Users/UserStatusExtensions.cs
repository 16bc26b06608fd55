using GitOpsKafka.Platform.Objects;

namespace GitOpsKafka.Platform.Kinds.Users;

/// <summary>Reads single fields of a live <see cref="KafkaUserStatus"/>.</summary>
public static class UserStatusExtensions
{
    extension(LiveStatus status)
    {
        public string? UserName => status.Text("userName");

        public string? Secret => status.Text("secret");

        public string? Rotation => status.Text("rotation");

        public int? PasswordRevision => status.Number("passwordRevision");

        public bool HasCertificate => status.Text("certificateExpiry") is not null;
    }
}
