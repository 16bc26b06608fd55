namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Reads single fields of a live <see cref="KafkaUserStatus"/>.</summary>
public static class UserStatusExtensions
{
    extension(KubeObject user)
    {
        /// <summary>Unlike <c>HasCertificate</c>, it stays true if the Secret is deleted.</summary>
        public bool WasIssuedCertificate =>
            user.Status.HasCertificate
            || (user.Status.UserName is not null && user.At("spec", "authentication")?.Text("type") == "mtls");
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
