using System.Net;
using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Integration.Trial;
using GitOpsKafka.Tests.Support.Consoles;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace GitOpsKafka.Tests.Integration.Ui;

/// <summary>Tests <c>gitopskafka demo --serve</c> and its console in a real browser.</summary>
public sealed class ServedDemoTests(ServedDemo demo) : IClassFixture<ServedDemo>
{
    [Fact]
    public async Task Demo_serves_the_other_commands()
    {
        var environment = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["KUBECONFIG"] = demo.Printed("KUBECONFIG="),
            ["GITOPSKAFKA_BOOTSTRAP_SERVERS"] = demo.Printed("GITOPSKAFKA_BOOTSTRAP_SERVERS="),
        };
        var cli = Checkout.GetProgramPath("cli");

        var runs = await Task.WhenAll(
            ToolRun.RunAsync("dotnet", [cli, "get", "kafkatopics", "-A"], CancellationToken.None, environment),
            ToolRun.RunAsync("dotnet", [cli, "audit", "verify"], CancellationToken.None, environment)
        );

        Assert.Contains("orders.v1", runs[0].EnsureSuccess().Output, StringComparison.Ordinal);
        Assert.EndsWith("NOT anchored\n", runs[1].Error, StringComparison.Ordinal);
        var lines = demo.Output.Split('\n');
        Assert.All(lines, line => Assert.True(line.Length <= 120, line));
        Assert.Contains(lines, line => line.EndsWith("In another terminal, try:", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Console_requires_its_token()
    {
        using var client = new HttpClient(new SocketsHttpHandler { UseProxy = false });

        using var response = await client.GetAsync(new Uri(new Uri(demo.Printed("Open the console: ")), "/commits"));

        Assert.Equal(HttpStatusCode.Unauthorized, response.StatusCode);
    }

    [SkippableFact]
    public async Task Demo_serves_kubectl()
    {
        using var folder = new TempFolder("kubectl");

        await new DemoKubectl(demo.Printed("KUBECONFIG="), folder.Path).AssertTopicLifecycleAsync("orders");
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Every_view_works_and_is_accessible_in_both_themes()
    {
        var browser = await demo.BrowserAsync();

        Assert.Empty(await browser.VisitEveryViewAsync(await browser.OpenAsync()));
    }

    [SkippableFact]
    public async Task Demo_shows_each_type_of_problem_with_its_remedy()
    {
        var browser = await demo.BrowserAsync();
        var page = await browser.OpenAsync();

        await page.GotoAsync("/attention");

        await Expect(Problem("RestProxy/streaming/partners")).ToContainTextAsync(new Regex("(?s)Blocked.*Remedy"));
        await Expect(Problem("KafkaTopic/streaming/notifications.v1"))
            .ToContainTextAsync(new Regex("(?s)Drifted.*retention.ms"));
        await Expect(Problem("KafkaConnector/streaming/supplier-stock"))
            .ToContainTextAsync(new Regex("(?s)Failed.*Remedy"));
        await page.GotoAsync("/commits");
        await Expect(page.Locator("tr", new() { HasText = "Add a topic for refunds" }))
            .ToContainTextAsync("rejected", new() { IgnoreCase = true });
        browser.AssertNoProblems();

        ILocator Problem(string resource) => page.Locator($".attention-list > [data-key='{resource}']");
    }

    [SkippableFact]
    public async Task Push_appears_without_a_reload_and_its_markup_stays_text()
    {
        const string Message =
            "Add <b>returns</b> <img src=x onerror=\"window.ran=1\"> & <script>window.ran=1</script>";
        const string Topic = """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata: {name: returns.v1, namespace: analytics}
            spec: {clusterRef: {name: clickstream}, partitions: 3, replicationFactor: 3}
            """;
        var browser = await demo.BrowserAsync();
        var page = await browser.OpenAsync();
        await page.GotoAsync("/search");
        await Expect(page.Locator("#live-status")).ToHaveTextAsync("Live");
        await page.EvaluateAsync("window.isSameDocument = true");
        await page.Keyboard.PressAsync("/");
        await page.Keyboard.TypeAsync("returns");
        await Expect(page.Locator("#resources")).ToContainTextAsync("No resource matches");

        var sha = demo.Commit("topics/returns.yaml", Topic, Message, $"Eve & Co {new string('o', 200)}");

        await Expect(page.Locator("#resources tbody tr")).ToContainTextAsync(new Regex(@"(?s)returns\.v1.*ready"));
        await Expect(page.Locator("#commits")).ToContainTextAsync(Message);
        await Expect(page.Locator("main input[name=q]")).ToBeFocusedAsync();
        await Expect(page.Locator("main input[name=q]")).ToHaveValueAsync("returns");
        Assert.EndsWith("/search?q=returns", page.Url, StringComparison.Ordinal);
        Assert.True(await page.EvaluateAsync<bool>("window.isSameDocument === true"));
        await AssertMarkupIsTextAsync();
        foreach (var url in new[] { "/commits", $"/commits/{sha}" })
        {
            await page.GotoAsync(url);
            await AssertMarkupIsTextAsync();
        }

        await page.GotoAsync("/commits");
        Assert.True(await page.Locator(".table-scroll").EvaluateAsync<bool>("e => e.scrollWidth <= e.clientWidth"));
        browser.AssertNoProblems();

        async Task AssertMarkupIsTextAsync()
        {
            await Expect(page.Locator("main")).ToContainTextAsync(Message);
            Assert.Equal(0, await page.Locator("main :is(b, img, script)").CountAsync());
            Assert.False(await page.EvaluateAsync<bool>("'ran' in window"));
        }
    }

    [SkippableFact]
    public async Task Update_keeps_the_focus_and_open_details_of_a_row_that_moves()
    {
        var browser = await demo.BrowserAsync();
        var page = await browser.OpenAsync();

        var result = await page.EvaluateAsync<string>(
            """
            () => {
              const list = (keys) => {
                const rows = keys.map((k) => `<li data-key="${k}"><details><summary>${k}</summary></details></li>`);
                return new DOMParser().parseFromString(`<ul>${rows.join("")}</ul>`, "text/html").body.firstChild;
              };
              const current = document.body.appendChild(list(["a", "b", "c", "d"]));
              const details = current.querySelector('[data-key="c"] details');
              details.open = true;
              details.firstChild.focus();
              return [["c", "e", "a", "d"], ["d", "a", "c", "b"]].map((keys) => {
                patchElement(current, list(keys));
                const isOpen = details.isConnected && details.open;
                return `${current.textContent} ${document.activeElement.textContent} ${isOpen}`;
              }).join(", ");
            }
            """
        );

        Assert.Equal("cead c true, dacb c true", result);
    }

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Console_works_with_a_keyboard()
    {
        var browser = await demo.BrowserAsync();
        var page = await browser.OpenAsync();

        await page.Keyboard.PressAsync("Tab");
        await Expect(page.Locator(".skip-link")).ToBeInViewportAsync();
        await Expect(page.Locator(":focus")).ToHaveCSSAsync("outline-style", "solid");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator("main")).ToBeFocusedAsync();

        await page.Keyboard.PressAsync("p");
        await Expect(page.Locator("#live-status")).ToHaveTextAsync("Paused");
        await page.Keyboard.PressAsync("?");
        await Expect(page.Locator("dialog")).ToBeVisibleAsync();
        await browser.CheckAccessibilityAsync(page);
        await page.Keyboard.PressAsync("Escape");
        await Expect(page.Locator("dialog")).ToBeHiddenAsync();

        await page.Keyboard.TypeAsync("gt");
        // WaitForURLAsync can miss a navigation that has already begun (microsoft/playwright-dotnet#3364).
        await Expect(page.Locator("h1")).ToHaveTextAsync("Topics");
        await Expect(page.Locator("#live-status")).ToHaveTextAsync("Live");
        await page.Keyboard.TypeAsync("/payments");
        await Expect(page.Locator("main tbody tr")).ToHaveCountAsync(1);
        await page.Keyboard.PressAsync("Escape");
        await page.Keyboard.PressAsync("j");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator("h1")).ToHaveTextAsync("payments.v1");
        browser.AssertNoProblems();
    }

    [SkippableFact]
    public async Task Theme_follows_the_system_until_the_user_switches_it()
    {
        const string Light = "rgb(244, 246, 250)";
        const string Dark = "rgb(13, 17, 25)";
        var browser = await demo.BrowserAsync();
        var page = await browser.OpenAsync();
        var body = page.Locator("body");

        await Expect(body).ToHaveCSSAsync("background-color", Light);
        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });
        await Expect(body).ToHaveCSSAsync("background-color", Dark);
        await page.GetByLabel("Switch the theme").ClickAsync();
        await page.GotoAsync(ConsoleBrowser.MissingPage);

        await Expect(body).ToHaveCSSAsync("background-color", Light);
        await Expect(page.Locator("h1")).ToHaveTextAsync("Not found");
        await browser.CheckAccessibilityAsync(page);
        browser.AssertNoProblems();
    }

    [SkippableFact]
    public async Task Filters_work_without_the_script()
    {
        var browser = await demo.BrowserAsync();
        var page = await browser.OpenAsync(hasScript: false);

        await page.GetByLabel("Search resources").FillAsync("shipments");
        await page.Keyboard.PressAsync("Enter");

        await Expect(page.Locator("#resources tbody tr")).ToContainTextAsync("shipments.v1");
        await Expect(page.Locator("#theme-toggle")).ToBeHiddenAsync();
    }
}
