using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Backups;
using GitOpsKafka.Queries.Clusters;
using GitOpsKafka.Queries.Connectors;
using GitOpsKafka.Queries.Groups;
using GitOpsKafka.Queries.History.Views;
using GitOpsKafka.Queries.Operations;
using GitOpsKafka.Queries.Overview;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Schemas;
using GitOpsKafka.Queries.Sources;
using GitOpsKafka.Queries.Topics;
using GitOpsKafka.Queries.Usage;
using GitOpsKafka.Queries.Users;
using GitOpsKafka.Ui.Pages.History;
using GitOpsKafka.Ui.Pages.Overview;
using GitOpsKafka.Ui.Pages.Resources;
using GitOpsKafka.Ui.Pages.SelfService;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using PrinterValues = System.Collections.Generic.IReadOnlyDictionary<string, string>;

namespace GitOpsKafka.Ui.Views;

/// <summary>Maps each view of the console to its routes and its query.</summary>
internal sealed class ViewRoutes(IEndpointRouteBuilder routes)
{
    private readonly ViewResponder _responder = routes.ServiceProvider.GetRequiredService<ViewResponder>();

    /// <summary>Maps all views, and the not-found page for every GET request that matches no other route.</summary>
    public void MapAll()
    {
        Map<OverviewPage, OverviewView>(Links.Overview, Create<OverviewQuery>().Run);
        Map<AttentionPage, AttentionView>(Links.Attention, Create<AttentionQuery>().Run);
        Map<OperationsPage, OperationList>(Links.Operations, Create<OperationListQuery>().Run);
        Map<SearchPage, SearchView>(Links.Search, Create<SearchQuery>().Run);

        Map<ClustersPage, ClusterList>(Links.Clusters, Create<ClusterListQuery>().Run);
        Map<TopicsPage, ResourceList<TopicColumns>>(Links.Topics, Create<TopicListQuery>().Run);
        Map<UsersPage, ResourceList<UserColumns>>(Links.Users, Create<UserListQuery>().Run);
        Map<ConnectorsPage, ResourceList<ConnectorColumns>>(Links.Connectors, Create<ConnectorListQuery>().Run);
        Map<SchemasPage, ResourceList<SchemaColumns>>(Links.Schemas, Create<SchemaListQuery>().Run);
        Map<BackupsPage, ResourceList<BackupColumns>>(Links.Backups, Create<BackupListQuery>().Run);
        Map<RestoresPage, ResourceList<RestoreColumns>>(Links.Restores, Create<RestoreListQuery>().Run);
        Map<GroupsPage, GroupList>(Links.Groups, Create<GroupListQuery>().Run);
        Map<KindPage, ResourceList<PrinterValues>>("/resources/{kind}", ListKind);

        Map<ClusterPage, ResourceView<ClusterDetails>>("/clusters/{ns}/{name}", Create<ClusterQuery>().Run);
        Map<TopicPage, ResourceView<TopicDetails>>("/topics/{ns}/{name}", Create<TopicQuery>().Run);
        Map<UserPage, ResourceView<UserDetails>>("/users/{ns}/{name}", Create<UserQuery>().Run);
        Map<ConnectorPage, ResourceView<ConnectorDetails>>("/connectors/{ns}/{name}", Create<ConnectorQuery>().Run);
        Map<SchemaPage, ResourceView<SchemaDetails>>("/schemas/{ns}/{name}", Create<SchemaQuery>().Run);
        Map<BackupPage, ResourceView<BackupDetails>>("/backups/{ns}/{name}", Create<BackupQuery>().Backup);
        Map<RestorePage, ResourceView<RestoreDetails>>("/restores/{ns}/{name}", Create<BackupQuery>().Restore);
        Map<SourcePage, ResourceView<SourceDetails>>("/sources/{ns}/{name}", Create<SourceQuery>().Run);
        Map<GroupPage, GroupView>("/groups/{ns}/{name}", Create<GroupQuery>().Run);
        Map<ResourcePage, ResourceView<PrinterValues>>(
            "/resources/{kind}/{ns}/{name}",
            Create<ResourceViewQuery>().Run
        );

        var drafts = Create<DraftQuery>();
        Map<NewTopicPage, DraftView>(Links.NewTopic, request => new DraftForm(request).Topic(drafts));
        Map<NewAccessPage, DraftView>(Links.Access, request => new DraftForm(request).Access(drafts));
        MapAsyncView<UsagePage, UsageView>(Links.Usage, Create<UsageQuery>().RunAsync);

        Map<CommitsPage, CommitListView>(Links.Commits, Create<CommitListQuery>().Run);
        Map<CommitPage, CommitView>("/commits/{sha}", Create<CommitQuery>().Run);
        Map<ChangesPage, ChangeListView>(Links.Changes, Create<ChangeListQuery>().Run);
        Map<ChangePage, ChangeView>("/changes/{id}", Create<ChangeQuery>().Run);
        Map<AuditLogPage, AuditLogView>(Links.Audit, Create<AuditLogQuery>().Run);
        Map<EventPage, EventView>("/audit/events/{id}", Create<EventQuery>().Run);
        Map<PastStatePage, PastStateView>("/audit/state", Create<PastStateViewQuery>().Run);
        Map<VerificationPage, VerificationView>(Links.Verification, Create<VerificationQuery>().Run);

        routes.MapGet("/{**path}", _responder.RespondNotFoundAsync).WithOrder(int.MaxValue);
    }

    /// <summary>
    /// Maps a view to <c>GET pattern</c>, which returns the page, and to <c>GET /api/v1/pattern</c>, which returns its
    /// model as JSON.
    /// </summary>
    /// <param name="load">
    /// Runs the query. It returns null, for status 404, if the subject does not exist or the viewer may not read it.
    /// </param>
    public void Map<TPage, TModel>(string pattern, Func<ViewRequest, TModel?> load)
        where TPage : ViewPage<TModel>
        where TModel : class => MapAsyncView<TPage, TModel>(pattern, request => Task.FromResult(load(request)));

    private void MapAsyncView<TPage, TModel>(string pattern, Func<ViewRequest, Task<TModel?>> load)
        where TPage : ViewPage<TModel>
        where TModel : class
    {
        routes.MapGet(pattern, RespondAsync);
        routes.MapGet(Links.Api + pattern, RespondAsync);

        Task RespondAsync(HttpContext context) => _responder.RespondAsync<TPage, TModel>(context, load);
    }

    private ResourceList<PrinterValues>? ListKind(ViewRequest request) =>
        ResourceKinds.Find(request.Route("kind")) is { } kind
            ? new KindListQuery(Create<LiveResources>(), kind).Run(request)
            : null;

    /// <summary>A query needs no registration unless another service depends on it.</summary>
    private T Create<T>() => ActivatorUtilities.GetServiceOrCreateInstance<T>(routes.ServiceProvider);
}
