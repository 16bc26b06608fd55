namespace GitOpsKafka.Core.Kinds.Karapace.Registries;

/// <summary>
/// Parses the users of a schema registry from a Secret. Each line has a name, a colon, a password and optional
/// comma-separated roles. Pure.
/// </summary>
public static class RegistryUsers
{
    /// <summary>The role that has all permissions.</summary>
    public const string AdminRole = "admin";

    /// <summary>Returns the first user with the admin role, or null if there is none.</summary>
    public static (string Name, Password Password)? FindAdmin(string? text)
    {
        foreach (var line in (text ?? "").Split('\n'))
        {
            if (
                line.IndexOf(':') is > 0 and var colon
                && line[(colon + 1)..].Split(',', StringSplitOptions.TrimEntries) is [var password, .. var roles]
                && roles.Contains(AdminRole)
            )
                return (line[..colon].Trim(), new Password(password));
        }

        return null;
    }
}
