namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>Matches names against patterns in which <c>*</c> stands for any text, including none.</summary>
public static class NamePattern
{
    /// <summary>Returns whether the whole name matches. The comparison is case-sensitive.</summary>
    public static bool Matches(string pattern, string name)
    {
        var parts = pattern.Split('*');
        if (parts.Length == 1)
            return pattern == name;
        if (!name.StartsWith(parts[0], StringComparison.Ordinal))
            return false;

        var rest = name.AsSpan(parts[0].Length);
        foreach (var part in parts.AsSpan(1, parts.Length - 2))
        {
            var index = rest.IndexOf(part, StringComparison.Ordinal);
            if (index < 0)
                return false;
            rest = rest[(index + part.Length)..];
        }

        return rest.EndsWith(parts[^1], StringComparison.Ordinal);
    }
}
