using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.Lag;
using GitOpsKafka.Platform.Kinds.Backups;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Kinds.Sources;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Backups;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Connectors;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.KafkaState;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Schemas;
using GitOpsKafka.Queries.Sla;
using GitOpsKafka.Queries.Sources;
using GitOpsKafka.Queries.Topics;
using GitOpsKafka.Queries.Users;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using PrinterValues = System.Collections.Generic.IReadOnlyDictionary<string, string>;

namespace GitOpsKafka.Ui.Pages.Resources;

/// <summary>The services and routes of the pages about live resources.</summary>
internal static class ResourceRoutes
{
    public static void AddResourcePages(this IServiceCollection services)
    {
        services.TryAddSingleton<LoopSupervisor>();
        services
            .AddHostedService<ResourceLoops>()
            .AddSingleton<KafkaStatePoller>()
            .AddSingleton<ConsumerLagPoller>()
            .AddSingleton<ConsumerGroups>()
            .AddSingleton<SlaHistoryCache>()
            .AddSingleton<SlaQuery>()
            .AddSingleton<ResourceViewQuery>()
            .AddSingleton<ClusterQuery>()
            .AddSingleton<TopicListQuery>()
            .AddSingleton<TopicQuery>()
            .AddSingleton<GroupListQuery>()
            .AddSingleton<GroupQuery>()
            .AddSingleton<UserListQuery>()
            .AddSingleton<UserQuery>()
            .AddSingleton<ConnectorListQuery>()
            .AddSingleton<ConnectorQuery>()
            .AddSingleton<SchemaListQuery>()
            .AddSingleton<SchemaQuery>()
            .AddSingleton<BackupListQuery>()
            .AddSingleton<RestoreListQuery>()
            .AddSingleton<BackupQuery>()
            .AddSingleton<SourceQuery>();
    }

    public static void MapResourcePages(this IEndpointRouteBuilder routes)
    {
        MapLists(routes);
        MapDetails(routes);
    }

    private static void MapLists(IEndpointRouteBuilder routes)
    {
        routes.MapView<TopicsPage, TopicListQuery, ResourceList<TopicColumns>>(Links.Topics, List);
        routes.MapView<UsersPage, UserListQuery, ResourceList<UserColumns>>(Links.Users, List);
        routes.MapView<ConnectorsPage, ConnectorListQuery, ResourceList<ConnectorColumns>>(Links.Connectors, List);
        routes.MapView<SchemasPage, SchemaListQuery, ResourceList<SchemaColumns>>(Links.Schemas, List);
        routes.MapView<BackupsPage, BackupListQuery, ResourceList<BackupColumns>>(Links.Backups, List);
        routes.MapView<RestoresPage, RestoreListQuery, ResourceList<RestoreColumns>>(Links.Restores, List);
        routes.MapView<GroupsPage, GroupListQuery, GroupList>(Links.Groups, (query, request) =>
            query.Run(request.Viewer, request.List, FilterOf(request))
        );
        routes.MapView<KindPage, LiveResources, ResourceList<PrinterValues>>(
            "/resources/{kind}",
            (resources, request) =>
                ResourceKinds.Find(request.Route("kind")) is { } kind
                    ? List(new KindListQuery(resources, kind), request)
                    : null
        );
    }

    private static void MapDetails(IEndpointRouteBuilder routes)
    {
        routes.MapView<ClusterPage, ClusterQuery, ResourceView<ClusterDetails>>(
            "/clusters/{ns}/{name}",
            (query, request) =>
                query.Run(
                    request.Viewer,
                    request.Resource(KafkaCluster.KindName),
                    ChartRange.Parse(request.Query("range"))
                )
        );
        routes.MapView<TopicPage, TopicQuery, ResourceView<TopicDetails>>("/topics/{ns}/{name}", Topic);
        routes.MapView<GroupPage, GroupQuery, GroupView>("/groups/{ns}/{name}", Group);
        routes.MapView<UserPage, UserQuery, ResourceView<UserDetails>>("/users/{ns}/{name}", (query, request) =>
            query.Run(
                request.Viewer,
                request.Resource(KafkaUser.KindName),
                request.PageNumber("page"),
                request.Query("listener")
            )
        );
        routes.MapView<ConnectorPage, ConnectorQuery, ResourceView<ConnectorDetails>>(
            "/connectors/{ns}/{name}",
            (query, request) => query.Run(request.Viewer, request.Resource(KafkaConnector.KindName))
        );
        routes.MapView<SchemaPage, SchemaQuery, ResourceView<SchemaDetails>>("/schemas/{ns}/{name}", (query, request) =>
            query.Run(request.Viewer, request.Resource(Schema.KindName))
        );
        routes.MapView<BackupPage, BackupQuery, ResourceView<BackupDetails>>("/backups/{ns}/{name}", (query, request) =>
            query.Backup(request.Viewer, request.Resource(KafkaBackup.KindName))
        );
        routes.MapView<RestorePage, BackupQuery, ResourceView<RestoreDetails>>(
            "/restores/{ns}/{name}",
            (query, request) => query.Restore(request.Viewer, request.Resource(KafkaRestore.KindName))
        );
        routes.MapView<SourcePage, SourceQuery, ResourceView<SourceDetails>>("/sources/{ns}/{name}", (query, request) =>
            query.Run(request.Viewer, request.Resource(GitSource.KindName), request.List, request.Query("kind"))
        );
        routes.MapView<ResourcePage, ResourceViewQuery, ResourceView<PrinterValues>>(
            "/resources/{kind}/{ns}/{name}",
            (query, request) => query.Run(request.Viewer, request.Resource(request.Route("kind")))
        );
    }

    private static ResourceList<TColumns> List<TResource, TColumns>(
        ResourceListQuery<TResource, TColumns> query,
        ViewRequest request
    )
        where TResource : Resource
        where TColumns : class => query.Run(request.Viewer, request.List, FilterOf(request));

    private static ResourceFilter FilterOf(ViewRequest request) => new(request.Query("parent"), request.Query("state"));

    private static ResourceView<TopicDetails>? Topic(TopicQuery query, ViewRequest request)
    {
        var lists = new TopicRequest(
            request.List,
            request.PageNumber("partitionPage"),
            request.PageNumber("accessPage")
        )
        {
            Client = new ClientChoice(request.Query("user"), request.Query("listener")),
        };
        return query.Run(request.Viewer, request.Resource(KafkaTopic.KindName), lists);
    }

    private static GroupView? Group(GroupQuery query, ViewRequest request)
    {
        var id = request.RawQuery("group")
            ?? throw new InvalidQueryException(
                "group: the parameter is missing. Set it to the ID of a consumer group."
            );
        return query.Run(
            request.Viewer,
            request.Resource(KafkaCluster.KindName),
            id,
            request.List,
            request.PageNumber("topicPage"),
            request.PageNumber("memberPage")
        );
    }
}
