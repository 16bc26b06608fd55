namespace GitOpsKafka.Tests.Unit.Ui.Access;

/// <summary>The requests with which <see cref="LeakTests"/> examines each route. A new route must be added here.</summary>
internal static class CoveredRoutes
{
    /// <summary>The routes that need no login. None of them reads the platform.</summary>
    public static string[] Anonymous { get; } =
    [
        "/assets/console.css",
        "/assets/console.js",
        "/assets/logo.svg",
        "/healthz",
        "/login",
        "/logout",
        "/metrics",
        "/readyz",
    ];

    /// <summary>The routes that need a login and are not views.</summary>
    public static string[] Others { get; } = ["/api/v1/live", "/{**path}"];

    /// <summary>Returns, for the pattern of each view, the URLs that show the data of a team to those who may see it.</summary>
    public static Dictionary<string, string[]> ViewsOf(Tenant team)
    {
        var name = team.Name;
        var topic = Uri.EscapeDataString(team.KeyOf("KafkaTopic").ToString());
        var kinds = ResourceKinds.All.Select(kind => kind.Name).ToList();
        string[] List(string path, params string[] filters) =>
            [path, $"{path}?q={name}", $"{path}?namespace={name}", .. filters.Select(filter => $"{path}?{filter}")];
        string[] One(string path) => [$"{path}/{name}/{name}"];
        return new(StringComparer.Ordinal)
        {
            ["/"] = ["/"],
            ["/attention"] = List("/attention", "type=blocked"),
            ["/operations"] = List("/operations", "phase=Waiting"),
            ["/search"] = [$"/search?q={name}", $"/search?q={team.Commit.Sha[..8]}", "/search?q=subject"],
            ["/clusters"] = List("/clusters"),
            ["/usage"] = ["/usage", $"/usage?cluster={name}/{name}", "/usage?label=owner"],
            ["/new/topic"] = ["/new/topic?name=orders", $"/new/topic?target={name}&name={name}"],
            ["/new/access"] = [$"/new/access?target={name}&user={name}&topics={name}"],
            ["/clusters/{ns}/{name}"] = One("/clusters"),
            ["/topics"] = List("/topics", $"parent={name}", "sort=-lag"),
            ["/topics/{ns}/{name}"] = One("/topics"),
            ["/users"] = List("/users"),
            ["/users/{ns}/{name}"] = One("/users"),
            ["/groups"] = List("/groups", $"parent={name}"),
            ["/groups/{ns}/{name}"] = [$"/groups/{name}/{name}?group={team.Group}"],
            ["/connectors"] = List("/connectors"),
            ["/connectors/{ns}/{name}"] = One("/connectors"),
            ["/schemas"] = List("/schemas"),
            ["/schemas/{ns}/{name}"] = One("/schemas"),
            ["/backups"] = List("/backups"),
            ["/backups/{ns}/{name}"] = One("/backups"),
            ["/restores"] = List("/restores"),
            ["/restores/{ns}/{name}"] = One("/restores"),
            ["/sources/{ns}/{name}"] = One("/sources"),
            ["/resources/{kind}"] = [.. kinds.Select(kind => $"/resources/{kind}")],
            ["/resources/{kind}/{ns}/{name}"] = [.. kinds.SelectMany(kind => One($"/resources/{kind}"))],
            ["/commits"] =
            [
                "/commits",
                "/commits?q=subject",
                $"/commits?namespace={name}",
                "/commits?state=in-progress",
            ],
            ["/commits/{sha}"] = [$"/commits/{team.Commit.Sha}", $"/commits/{team.Commit.Sha[..7]}"],
            ["/changes"] = List("/changes", $"resource={topic}", "state=failed", "cause=drift"),
            ["/changes/{id}"] = [$"/changes/{team.ChangeId}", $"/changes/{team.ChangeId[..8]}"],
            ["/audit"] = List("/audit", $"resource={topic}", $"commit={team.Commit.Sha}", "person=KafkaTopic"),
            ["/audit/events/{id}"] = [$"/audit/events/{team.EventId}"],
            ["/audit/state"] = ["/audit/state", $"/audit/state?resource={topic}", $"/audit/state?resource={name}"],
            ["/audit/verification"] = ["/audit/verification"],
        };
    }
}
