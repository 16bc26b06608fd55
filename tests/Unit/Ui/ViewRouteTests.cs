using System.Net;
using GitOpsKafka.Queries;
using GitOpsKafka.Tests.Support.Consoles;
using GitOpsKafka.Ui.Pages.Errors;
using GitOpsKafka.Ui.Views;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Ui;

/// <summary>Tests what all views share. The error page serves as the page of a test view.</summary>
public sealed class ViewRouteTests
{
    [Fact]
    public async Task View_is_served_as_a_page_and_as_JSON()
    {
        await using var host = await StartAsync(request => new(200, "Title", request.Query("q")!));

        var page = await host.GetPageAsync("/view?q=<b>orders</b>");
        var json = await host.GetJsonAsync("/view?q=<b>orders</b>");

        Assert.Equal("Title · GitOpsKafka", page.Title);
        Assert.Contains("<b>orders</b>", page.QuerySelector("main")!.TextContent, StringComparison.Ordinal);
        Assert.Null(page.QuerySelector("main b"));
        Assert.Equal("<b>orders</b>", json.GetProperty("detail").GetString());
    }

    [Fact]
    public async Task Hidden_subject_looks_like_an_unknown_route()
    {
        await using var host = await StartAsync(_ => null);

        Assert.Equal(
            await host.GetTextAsync("/api/v1/nowhere", HttpStatusCode.NotFound),
            await host.GetTextAsync("/api/v1/view", HttpStatusCode.NotFound)
        );
    }

    [Theory]
    [InlineData("/view")]
    [InlineData("/api/v1/view")]
    [InlineData("/api/v1/live")]
    [InlineData("/nowhere")]
    public async Task Request_without_a_session_runs_no_query(string url)
    {
        await using var host = await StartAsync(_ => throw new InvalidOperationException("the query ran"));
        host.Viewer = null;

        Assert.Contains(
            "Not signed in",
            await host.GetTextAsync(url, HttpStatusCode.Unauthorized),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("0")]
    [InlineData("-1")]
    [InlineData("two")]
    [InlineData("99999999999")]
    public async Task Invalid_page_number_is_explained(string page)
    {
        await using var host = await StartAsync(request => new(200, "Title", $"{request.List.Page}"));

        var problem = await host.GetJsonAsync($"/view?page={page}", HttpStatusCode.BadRequest);

        Assert.StartsWith(
            $"page: \"{page}\" is not",
            problem.GetProperty("detail").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Failure_does_not_reveal_its_exception()
    {
        await using var host = await StartAsync(_ => throw new InvalidOperationException("payments/ledger"));

        var page = await host.GetTextAsync("/view", HttpStatusCode.InternalServerError);

        Assert.Contains("This view failed", page, StringComparison.Ordinal);
        Assert.DoesNotContain("ledger", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Assets_need_no_session_and_are_cached_under_their_hash()
    {
        await using var host = await UiTestHost.StartAsync();
        host.Viewer = null;
        var page = await host.GetPageAsync("/", HttpStatusCode.Unauthorized);
        var urls = page.QuerySelectorAll("link, script")
            .Select(tag => tag.GetAttribute("href") ?? tag.GetAttribute("src")!);

        Assert.Equal(3, urls.Count());
        foreach (var url in urls)
        {
            using var response = await host.Client.GetAsync(new Uri(url, UriKind.Relative));
            Assert.True(response.Content.Headers.ContentLength > 100, url);
            Assert.Equal(TimeSpan.FromDays(365), response.Headers.CacheControl?.MaxAge);
        }
    }

    [Fact]
    public async Task Notice_of_the_host_appears_only_after_login()
    {
        await using var host = await UiTestHost.StartAsync(services =>
            services.AddSingleton(new DataSourceProblem("Limited access", "Only streaming is shown."))
        );

        var signedIn = await host.GetPageAsync("/nowhere", HttpStatusCode.NotFound);
        host.Viewer = null;
        var signedOut = await host.GetPageAsync("/nowhere", HttpStatusCode.Unauthorized);

        Assert.Equal("Limited access", signedIn.QuerySelector(".notice-title")?.TextContent);
        Assert.Null(signedOut.QuerySelector(".notice"));
    }

    [Fact]
    public async Task Browser_tests_know_every_view()
    {
        await using var host = await UiTestHost.StartAsync();

        var patterns = host
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Select(endpoint => endpoint.RoutePattern.RawText!)
            .Where(pattern => pattern.StartsWith("/api/v1/", StringComparison.Ordinal) && pattern != "/api/v1/live")
            .Select(pattern => pattern["/api/v1".Length..]);

        Assert.Equal(patterns.Order(StringComparer.Ordinal), ConsoleViews.Patterns.Order(StringComparer.Ordinal));
    }

    private static Task<UiTestHost> StartAsync(Func<ViewRequest, ViewError?> load) =>
        UiTestHost.StartAsync(map: routes => new ViewRoutes(routes).Map<ErrorPage, ViewError>("/view", load));
}
