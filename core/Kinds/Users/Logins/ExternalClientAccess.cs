using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>Describes how the users of an external cluster connect. Pure.</summary>
public static class ExternalClientAccess
{
    /// <summary>
    /// Returns the listener of the connection if it authenticates with passwords. The address of another listener is
    /// unknown, so the Secret of a user then has no client properties.
    /// </summary>
    public static ClientAccess Of(ResolvedConnection connection)
    {
        var trust = connection.Tls?.CaPem ?? "";
        if (connection.Sasl is not SaslSettings.UserPassword)
            return new ClientAccess([], trust, ClientsCaSecret: null);

        var listener = new ClientListener(
            "client",
            ListenerAuthenticationType.ScramSha512,
            connection.SecurityProtocol,
            connection.BootstrapServers
        )
        {
            Trust = trust,
        };
        var login = connection with { Sasl = null };
        return new ClientAccess([listener], trust, ClientsCaSecret: null) { PasswordListeners = [login] };
    }

    /// <summary>Returns whether the connection authenticates with a password, as <see cref="Of"/> requires.</summary>
    public static bool HasPasswords(KafkaConnectionSpec connection) =>
        connection.Authentication?.Type
            is KafkaAuthenticationType.Plain
                or KafkaAuthenticationType.ScramSha256
                or KafkaAuthenticationType.ScramSha512;
}
