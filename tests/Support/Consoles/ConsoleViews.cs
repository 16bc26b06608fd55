using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Support.Consoles;

/// <summary>The views that the browser tests visit. <c>ViewRouteTests</c> checks that none is missing.</summary>
internal static partial class ConsoleViews
{
    public static IReadOnlyList<string> Patterns { get; } =
    [
        "/",
        "/attention",
        "/operations",
        "/search",
        "/clusters",
        "/clusters/{ns}/{name}",
        "/sources/{ns}/{name}",
        "/topics",
        "/topics/{ns}/{name}",
        "/groups",
        "/groups/{ns}/{name}",
        "/users",
        "/users/{ns}/{name}",
        "/connectors",
        "/connectors/{ns}/{name}",
        "/schemas",
        "/schemas/{ns}/{name}",
        "/backups",
        "/backups/{ns}/{name}",
        "/restores",
        "/restores/{ns}/{name}",
        "/resources/{kind}",
        "/resources/{kind}/{ns}/{name}",
        "/usage",
        "/new/topic",
        "/new/access",
        "/commits",
        "/commits/{sha}",
        "/changes",
        "/changes/{id}",
        "/audit",
        "/audit/events/{id}",
        "/audit/state",
        "/audit/verification",
    ];

    /// <summary>Returns the pattern that matches a path, or null if the path is not that of a view.</summary>
    public static string? PatternOf(string path) =>
        Patterns.FirstOrDefault(pattern => Regex.IsMatch(path, $"^{Parameter().Replace(pattern, "[^/]+")}$"));

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex Parameter();
}
