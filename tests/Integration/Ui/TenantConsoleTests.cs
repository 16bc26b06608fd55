using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Consoles;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GitOpsKafka.Tests.Integration.Ui;

/// <summary>Uses the console on a phone, as a tenant of a cluster in another namespace.</summary>
public sealed class TenantConsoleTests(TenantConsole console, ITestOutputHelper output) : IClassFixture<TenantConsole>
{
    private const string Orders = "/topics/shop/shop.orders";

    /// <summary>The pages that a user reaches through a form, and not through a link.</summary>
    private static readonly string[] FormResults =
    [
        "/search?q=o",
        "/search?q=partitions",
        "/usage?label=owner",
        "/new/topic?name=shop.carts&partitions=100&retentionBytes=900Gi",
        "/new/access?user=shop-sums&role=streams&group=shop.sums&topics=shop.orders",
        "/new/access?user=shop-web&role=producer&topics=shop.orders",
        $"{Orders}?user=shop-web",
    ];

    private static readonly string[] UrlsOfOthers =
    [
        "/clusters/streaming/shared",
        "/topics/rival/rival.hush-topic",
        "/topics/streaming/hush-platform",
        "/topics/streaming/shop.hush-platform",
        "/topics?namespace=rival",
        "/users/rival/rival-hush-user",
        "/resources/KafkaTopic/rival/rival.hush-topic",
        "/groups/streaming/shared?group=rival.hush-group",
        "/groups/streaming/shared?group=hush-mirror",
        "/groups?q=hush",
        "/usage?q=hush",
        "/usage?label=owner&q=rival",
        "/search?q=hush",
        "/search?q=partitions&namespace=rival",
        "/changes?field=partitions&namespace=rival",
        "/audit?resource=KafkaTopic/rival/rival.hush-topic",
        "/audit/state?resource=KafkaTopic/rival/rival.hush-topic",
        $"{Orders}?user=rival-hush-user",
        "/new/topic?target=rival&name=rival.hush-topic",
        "/new/topic?target=rival+on+streaming/shared&name=rival.hush-topic",
        "/new/topic?name=rival.hush-topic",
        "/new/topic?name=hush-platform",
        "/new/access?target=rival&user=rival-hush-user&topics=rival.hush-topic",
        "/new/access?user=rival-hush-user&topics=rival.hush-topic",
        "/new/access?user=hush-admin&topics=shop.orders",
    ];

    [SkippableFact]
    public async Task Tenant_sees_its_own_size_lag_and_access()
    {
        var page = await console.OpenAsync();

        await Expect(page.Locator("#clusters")).ToContainTextAsync("You are a tenant of 1 cluster");
        await page.GotoAsync("/topics");
        await Expect(Row("shop.orders").First).ToContainTextAsync(new Regex(@"(?s)576 MiB.*1,290"));
        await page.GotoAsync(Orders);
        await Expect(page.Locator("#groups tbody tr")).ToContainTextAsync(["shop.reports", "shop.web"]);
        await Expect(page.Locator("#groups")).ToContainTextAsync("Groups of other teams are omitted");
        await Expect(page.Locator("#access tbody tr")).ToContainTextAsync(["shop-checkout", "shop-web"]);
        await page.GotoAsync("/groups");
        await Expect(Row("shop.web")).ToContainTextAsync("2,580");
        await Expect(Row("shop.reports")).ToContainTextAsync("1,290");
        // The lag in the other tenant's topic is not part of the trend either.
        Assert.DoesNotContain("2,580", await Row("shop.reports").InnerHTMLAsync(), StringComparison.Ordinal);
        await page.GotoAsync("/usage");
        await Expect(page.Locator("#teams tbody tr"))
            .ToContainTextAsync(new Regex(@"(?s)shop.*1\.1 GiB.*8 GiB.*500 GiB"));
        console.Browser.AssertNoProblems();

        ILocator Row(string text) => page.Locator("main tbody tr", new() { HasText = text });
    }

    [SkippableTheory]
    [InlineData("")]
    [InlineData("(Describe|List)(LogDirs|Users|Topics|Groups)Async")]
    [SoakData(".*")]
    public async Task No_page_or_JSON_shows_anything_of_others(string failingOperations)
    {
        var page = await console.OpenAsync();
        await console.PollAsync(operation => Regex.IsMatch(operation, $"^(?:{failingOperations})$"));

        // A failure of Kafka affects neither the history nor the order of a list.
        var responses = await CrawlAsync(page, failingOperations == "" ? null : "^/(audit|commits)|sort=");

        output.WriteLine($"{responses.Count} pages and JSON routes");
        Assert.Empty(
            from response in responses
            let leak = Regex.Match(response.Value, $"(?i){SharedCluster.Marker}|rival")
            where leak.Success
            select $"{response.Key}: {response.Value[Math.Max(0, leak.Index - 60)..leak.Index]}{leak}"
        );
        var forOwner = await GetAsync(page, Orders, isOwner: true);
        Assert.Contains("rival-hush-user", forOwner, StringComparison.Ordinal);
        Assert.Equal(failingOperations != "", forOwner.Contains("hush-error", StringComparison.Ordinal));
        console.Browser.AssertNoProblems();
    }

    /// <summary>A response may repeat a requested name, so it is compared with that for an unused name.</summary>
    [SkippableFact]
    public async Task Names_of_others_get_the_same_response_as_names_that_do_not_exist()
    {
        var page = await console.OpenAsync();

        foreach (var url in UrlsOfOthers.SelectMany(url => new[] { url, $"/api/v1{url}" }))
        {
            var response = await GetAsync(page, url);
            Assert.Equal($"{Rename(url)} {await GetAsync(page, Rename(url))}", Rename($"{url} {response}"));
            if (url.StartsWith("/api/", StringComparison.Ordinal))
                Assert.NotEqual($"{url} {response}", $"{url} {await GetAsync(page, url, isOwner: true)}");
        }

        static string Rename(string text) =>
            text.Replace("hush", "void", StringComparison.Ordinal).Replace("rival", "ghost", StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Pages_for_teams_fit_a_phone_and_are_accessible()
    {
        var page = await console.OpenAsync();

        foreach (var url in new[] { "/clusters", Orders, "/usage", FormResults[3] })
            await console.Browser.CheckStrictlyAsync(page, url);

        console.Browser.AssertNoProblems();
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Every_page_fits_a_phone_and_is_accessible()
    {
        var page = await console.OpenAsync();
        var linked = (await CrawlAsync(page)).Keys.Where(url => !url.StartsWith("/api/", StringComparison.Ordinal));
        // The other links to a path only sort or filter it.
        var urls = linked
            .DistinctBy(PathOf, StringComparer.Ordinal)
            .Union(FormResults, StringComparer.Ordinal)
            .ToList();

        foreach (var url in urls)
            await console.Browser.CheckStrictlyAsync(page, url);

        output.WriteLine($"{urls.Count} pages");
        console.Browser.AssertNoProblems();
    }

    [SkippableFact]
    public async Task Menu_opens_and_navigates()
    {
        var page = await console.OpenAsync();
        var usage = page.GetByRole(AriaRole.Link, new() { Name = "Usage", Exact = true });
        await Expect(usage).ToBeHiddenAsync();

        await page.GetByRole(AriaRole.Button, new() { Name = "Menu" }).ClickAsync();
        await Expect(usage).ToBeInViewportAsync();
        await console.Browser.CheckAccessibilityAsync(page, isStrict: true);
        await usage.ClickAsync();

        await Expect(page.Locator("h1")).ToHaveTextAsync("Usage");
        await Expect(usage).ToBeHiddenAsync();
        console.Browser.AssertNoProblems();
    }

    [SkippableFact]
    public async Task Form_validates_while_the_user_types()
    {
        var page = await console.OpenAsync();
        await page.GotoAsync("/new/topic");
        var draft = page.Locator("#draft");
        var editor = page.GetByRole(AriaRole.Link, new() { Name = "editor" });
        var partitions = page.Locator("input[name=partitions]");

        await page.Locator("input[name=name]").PressSequentiallyAsync("shop.carts");
        await page.Locator("input[name=retentionBytes]").PressSequentiallyAsync("1Gi");
        await partitions.PressSequentiallyAsync("13");
        await Expect(draft).ToContainTextAsync(new Regex($"(?s)spec.partitions.*{SharedCluster.PolicyMessage}"));
        await Expect(editor).ToBeHiddenAsync();
        await page.Keyboard.PressAsync("Backspace");

        await Expect(draft).ToContainTextAsync(new Regex(@"(?s)within your grant.*partitions: 1\b"));
        await Expect(partitions).ToBeFocusedAsync();
        var manifest = Uri.EscapeDataString((await draft.Locator("pre").TextContentAsync())!);
        await Expect(editor)
            .ToHaveAttributeAsync(
                "href",
                $"https://github.example.com/shop/kafka/new/main/kafka?filename=shop.carts.yaml&value={manifest}"
            );
        console.Browser.AssertNoProblems();
    }

    [SkippableFact]
    public async Task Form_rejects_the_namespace_of_another_tenant()
    {
        var page = await console.OpenAsync();

        await page.GotoAsync("/new/topic?target=rival&name=rival.carts");

        await Expect(page.Locator("#draft")).ToContainTextAsync("you cannot use this namespace");
        await Expect(page.Locator("#draft pre")).ToBeHiddenAsync();
    }

    [SkippableFact]
    public async Task Resource_links_to_its_file_in_Git()
    {
        var page = await console.OpenAsync();

        await page.GotoAsync(Orders);

        await Expect(page.GetByRole(AriaRole.Link, new() { Name = "kafka/shop.orders.yaml" }))
            .ToHaveAttributeAsync(
                "href",
                $"https://github.example.com/shop/kafka/blob/{SharedCluster.Sha}/kafka/shop.orders.yaml"
            );
    }

    private static string PathOf(string url) => url.Split('?')[0];

    /// <summary>Returns the status and the body of a response.</summary>
    private static async Task<string> GetAsync(IPage page, string url, bool isOwner = false)
    {
        var headers = new Dictionary<string, string>(StringComparer.Ordinal);
        if (isOwner)
            headers[TenantConsole.OwnerHeader] = "true";
        var response = await page.APIRequest.GetAsync(url, new() { Headers = headers });
        Assert.True(response.Status is 200 or 404, $"{url} returned {response.Status}");
        return $"{response.Status} {await response.TextAsync()}";
    }

    /// <summary>Follows every link, including those to the JSON routes, and returns the body for each URL.</summary>
    /// <param name="skip">A regular expression for the URLs to leave out; null for none.</param>
    private static async Task<Dictionary<string, string>> CrawlAsync(IPage page, string? skip = null)
    {
        var json = await page.EvaluateAsync<string>(
            """
            async ({ start, skip }) => {
              const bodies = {};
              // The loop also visits the URLs that it adds to the set.
              const urls = new Set(start);
              for (const url of urls) {
                if (skip && url.match(skip)) continue;
                const response = await fetch(url);
                if (!response.ok) throw new Error(`${url} returned ${response.status}`);
                bodies[url] = await response.text();
                if (url.startsWith("/api/")) continue;
                const parsed = new DOMParser().parseFromString(bodies[url], "text/html");
                for (const link of parsed.querySelectorAll("a[href]")) {
                  const target = new URL(link.getAttribute("href"), location.origin + url);
                  if (target.origin === location.origin) urls.add(target.pathname + target.search);
                }
              }
              return JSON.stringify(bodies);
            }
            """,
            new { start = FormResults.Prepend("/").ToArray(), skip }
        );
        var bodies = JsonSerializer.Deserialize<Dictionary<string, string>>(json)!;
        var views = bodies.Keys.Select(url => ConsoleViews.PatternOf(PathOf(url))).ToHashSet(StringComparer.Ordinal);
        Assert.Superset(new HashSet<string?> { "/groups/{ns}/{name}", "/users/{ns}/{name}", "/changes/{id}" }, views);
        Assert.Contains($"/api/v1{Orders}", bodies);
        return bodies;
    }
}
