using GitOpsKafka.Queries.Topics;
using GitOpsKafka.Queries.Usage;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Ui.Pages.SelfService;

/// <summary>The services and routes of the pages for application teams.</summary>
internal static class SelfServiceRoutes
{
    public static void AddSelfServicePages(this IServiceCollection services) =>
        services.AddSingleton<ClusterListQuery>().AddSingleton<UsageQuery>().AddSingleton<DraftQuery>();

    public static void MapSelfServicePages(this IEndpointRouteBuilder routes)
    {
        routes.MapView<ClustersPage, ClusterListQuery, ClusterList>(Links.Clusters, (query, request) =>
            query.Run(request.Viewer, request.List)
        );
        routes.MapAsyncView<UsagePage, UsageQuery, UsageView>(Links.Usage, (query, request) =>
            query.RunAsync(
                request.Viewer,
                new UsageFilter(
                    request.Query("cluster"),
                    request.Query("idle"),
                    request.Query("label"),
                    request.Query("activity")
                ),
                request.List,
                request.CancellationToken
            )
        );
        routes.MapView<NewTopicPage, DraftQuery, DraftView>(Links.NewTopic, (query, request) =>
            Draft(request, form => query.Topic(request.Viewer, form.ReadRequest(), form.ReadTopic()))
        );
        routes.MapView<NewAccessPage, DraftQuery, DraftView>(Links.Access, (query, request) =>
            Draft(request, form =>
                query.Access(request.Viewer, form.ReadRequest(), request.Query("user"), form.ReadAccess())
            )
        );
    }

    /// <summary>
    /// A half-typed value is an error in the form, and not a failed request. The form then has no manifest to copy,
    /// because it would lack that value.
    /// </summary>
    private static DraftView Draft(ViewRequest request, Func<DraftForm, DraftView> run)
    {
        var form = new DraftForm(request);
        var view = run(form);
        return form.Errors.Count == 0
            ? view
            : view with
            {
                Errors = [.. form.Errors, .. view.Errors],
                Yaml = null,
                EditorUrl = null,
            };
    }
}
