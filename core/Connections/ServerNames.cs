namespace GitOpsKafka.Core.Connections;

/// <summary>Validates the name that a client expects in the certificate of a server. Pure.</summary>
public static class ServerNames
{
    public const int MaxLength = 253;

    public const string Hint = "must be a DNS name or an IP address, without a port or a wildcard";

    public static bool IsValid(string name) => Uri.CheckHostName(name) != UriHostNameType.Unknown;

    /// <param name="tls">The path of the object that has the field <c>serverName</c>.</param>
    internal static IEnumerable<Finding> Check(FieldPath tls, string? name) =>
        name is null || IsValid(name) ? [] : [Finding.Invalid(tls.Field("serverName"), Print.Value(name), Hint)];
}
