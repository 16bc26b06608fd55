namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>Finds the names and passwords that Kafka stores, but with which clients cannot log in. Pure.</summary>
public static class ScramCredentials
{
    public const string CredentialInvalid = nameof(CredentialInvalid);

    /// <summary>Source: the pattern <c>SASLNAME</c> in Kafka's <c>ScramMessages</c>.</summary>
    public static string? FindNameProblem(KafkaUser user) =>
        user.Spec.Authentication?.Type is ListenerAuthenticationType.ScramSha512 && !Ascii.IsValid(user.UserName ?? "")
            ? "must have only ASCII characters for type scram-sha-512, because brokers reject the login of any other "
                + "name; use another name, or type mtls"
            : null;

    /// <summary>
    /// Describes a character that shells and configuration files drop or cannot hold. Other characters beyond ASCII
    /// work, because Kafka and librdkafka both hash the UTF-8 bytes without normalizing them.
    /// </summary>
    /// <returns>Null if there is none. The description never contains a part of the password.</returns>
    public static string? FindPasswordProblem(Password password) =>
        password.Reveal() switch
        {
            // Decoding has replaced the bytes that are not UTF-8.
            var text when text.Contains('\uFFFD', StringComparison.Ordinal) => "is not UTF-8 text",
            ['\uFEFF', ..] => "starts with a byte order mark",
            [.., '\r'] or [.., '\r', '\n'] => "ends with a Windows line ending",
            [.., '\n'] => "ends with a newline",
            var text when text.Any(char.IsControl) => "contains a control character",
            var text when text != text.Trim() => "starts or ends with a space",
            _ => null,
        };
}
