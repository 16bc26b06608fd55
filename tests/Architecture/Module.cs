namespace GitOpsKafka.Tests.Architecture;

/// <summary>
/// The code of one kind, or of closely related kinds. It consists of a folder in <c>core/Kinds</c>, the folders of
/// the same name in the other projects, and its <see cref="Parts"/>.
/// </summary>
/// <param name="Uses">The modules that it may use.</param>
internal sealed record Module(string Name, params string[] Uses)
{
    /// <summary>Each module uses only earlier ones, so there is no cycle.</summary>
    public static Module[] All { get; } =
    [
        // The reconciler is the controller of GitSources, and an installation creates and checks the first one.
        new("Sources")
        {
            Parts =
            [
                "clients/Git/",
                "reconciler/Feedback/",
                "reconciler/Git/",
                "reconciler/Rendering/",
                "worker/Setup/",
                "cli/Check/",
                "cli/Install/",
            ],
        },
        new("Clusters", "Sources")
        {
            Parts =
            [
                "clients/Kafka/KafkaEndpointResolver.cs",
                "worker/Migrations/Clusters/",
                "console/Queries/KafkaState/",
                "console/Queries/Sla/",
                "cli/Rebalance/",
                "cli/ServerAddressOption.cs",
                "webhook/Admission/ClusterDataDeletions.cs",
            ],
        },
        new("ExternalClusters", "Clusters") { Parts = ["clients/Kafka/External/", "console/Queries/Clusters/"] },
        new("ExternalServices", "Clusters", "ExternalClusters") { Parts = ["clients/Http/ExternalServiceClients.cs"] },
        new("Users", "Sources", "Clusters", "ExternalClusters") { Parts = ["worker/Migrations/Users/"] },
        new("Topics", "Clusters", "ExternalClusters", "Users")
        {
            Parts = ["console/Queries/Groups/", "console/Queries/Usage/", "cli/Create/", "cli/Report/"],
        },
        new("Groups", "Clusters", "ExternalClusters", "Topics") { Parts = ["worker/Migrations/Groups/"] },
        new("Karapace", "Clusters", "Users", "Topics"),
        new("Schemas", "Clusters", "ExternalClusters", "ExternalServices", "Topics", "Karapace")
        {
            Parts = ["core/Ports/ISchemaRegistry.cs", "clients/Registries/", "worker/Deletions/GatedRegistry.cs"],
        },
        new("Connect", "Clusters", "Users", "Topics", "Karapace"),
        new("Connectors", "Clusters", "ExternalClusters", "ExternalServices", "Topics", "Connect")
        {
            Parts = ["clients/Connect/", "worker/Migrations/Connectors/"],
        },
        new("Mirrors", "Clusters", "ExternalClusters", "Users", "Topics", "Connect", "Connectors"),
        new("Backups", "Sources", "Clusters", "ExternalClusters", "Topics", "Karapace"),
        new(
            "Undeclared",
            "Clusters",
            "ExternalClusters",
            "ExternalServices",
            "Users",
            "Topics",
            "Schemas",
            "Connect",
            "Connectors",
            "Mirrors",
            "Backups"
        ),
    ];

    /// <summary>The clients, queries and commands of the module whose folder has another name.</summary>
    public string[] Parts { get; init; } = [];

    /// <summary>Returns the module of a source file, or null if the file is generic code.</summary>
    public static Module? Of(string file)
    {
        var folder = file.Split('/') switch
        {
            ["core", "Kinds", var name, _, ..] => name,
            ["clients", "Observers", var name, _, ..] => name,
            ["console", _, var name, _, ..] => name,
            [not "core", var name, _, ..] => name,
            _ => null,
        };
        return Array.Find(All, module => module.Parts.Any(part => file.StartsWith(part, StringComparison.Ordinal)))
            ?? Array.Find(All, module => module.Name == folder);
    }
}
