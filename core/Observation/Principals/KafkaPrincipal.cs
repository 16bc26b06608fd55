namespace GitOpsKafka.Core.Observation.Principals;

/// <summary>
/// Converts between Kafka's principals and user names. <c>User:anna</c> has the name <c>anna</c>. Some authorizers have
/// other principal types. Such a principal is put in parentheses, so <c>Group:ops</c> has the name <c>(Group:ops)</c>.
/// Pure.
/// </summary>
public static class KafkaPrincipal
{
    /// <summary>The regular expression of a principal in a manifest.</summary>
    public const string Pattern = "^[^:]+:.+$";

    public const string PatternHint = "must have the form TYPE:NAME, such as User:orders";

    public const int MaxLength = 1024;

    private const string UserPrefix = "User:";

    /// <summary>Returns whether the principal has the type User. Only users have passwords and quotas.</summary>
    public static bool IsUser(string principal) => principal.StartsWith(UserPrefix, StringComparison.Ordinal);

    /// <summary>Returns the principal of a user name. It is the inverse of <see cref="NameOf"/>.</summary>
    public static string Of(string name) => IsEnclosed(name) ? name[1..^1] : UserPrefix + name;

    /// <summary>Returns the user name of a principal. Different principals have different names.</summary>
    public static string NameOf(string principal) =>
        IsUser(principal) && !IsEnclosed(principal[UserPrefix.Length..])
            ? principal[UserPrefix.Length..]
            : $"({principal})";

    private static bool IsEnclosed(string name) => name is ['(', .., ')'] && name.Contains(':');
}
