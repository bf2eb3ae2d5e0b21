// Users with their quotas, and user groups.
import { check } from "../scenarios.mjs";
import { CLUSTER } from "./operator.mjs";

export function accessChecks({ page, dialog, main, password, api, newName, open, press, fill, submit, shoot }) {
  const table = (name) => main.getByRole("table", { name, exact: true });
  const select = async (user) => {
    await main.getByRole("searchbox", { name: "Search users" }).fill(user);
    await table("Users").getByText(user, { exact: true }).click();
  };
  return {
    "user: a mistaken quota is corrected, shown to the user, and named in the deletion": async () => {
      const user = newName("importer");
      const quotas = table(`Quotas of ${user}`);
      const setQuota = () =>
        page.getByRole("region", { name: "Selected user" }).getByRole("button", { name: "Set quota" }).click();
      await open("/security");
      await press("Add user");
      await submit({ User: user, Password: password });
      await select(user);
      await setQuota();
      await fill({ Limit: "1MB" });
      await dialog.getByText("without a unit").waitFor();
      await submit({ Limit: "10" });
      await setQuota();
      await fill({ Limit: "999" });
      await dialog.getByText("This replaces the current limit of 10.").waitFor();
      await submit();
      await quotas.getByText("999").waitFor();
      await shoot("user");

      await open("/account", user);
      await quotas.getByText("999").waitFor();
      await shoot("account");

      await open(`/security?user=${user}`);
      await press("Delete user");
      await dialog.getByText("quotas (producer_byte_rate) are kept").waitFor();
      await submit();
      check(!JSON.stringify(await api("GET", `${CLUSTER}/users`)).includes(user), "the user still exists");
      await quotas.waitFor({ state: "detached" });
      const search = main.getByRole("searchbox", { name: "Search quotas" });
      if (await search.isVisible()) await search.fill(user);
      await press(`Remove producer_byte_rate of user ${user}`);
      await submit();
      await table("Quotas").getByText(user).waitFor({ state: "detached" });
    },

    "user group: a mistyped member causes a warning, and the group ends with its last member": async () => {
      const group = newName("team");
      await open("/security");
      await press("Add member");
      await fill({ Group: group, User: "amdin" });
      await dialog.getByText("User amdin has no password").waitFor();
      await submit();
      await table(`Members of ${group}`).getByText("amdin").waitFor();
      await press("Add member");
      await submit({ User: "admin" });
      for (const member of ["amdin", "admin"]) {
        await press(`Remove member ${member}`);
        await submit();
      }
      await table("User groups").getByText(group).waitFor({ state: "detached" });
    },
  };
}
